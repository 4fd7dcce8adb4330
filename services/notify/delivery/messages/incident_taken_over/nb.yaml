sms: "{by} har tatt over hendelsen etter deg: {place}. {link}"

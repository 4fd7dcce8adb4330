sms: "{by} har teke over hendinga etter deg: {place}. {link}"

sms: "{by} has taken over the incident from you: {place}. {link}"

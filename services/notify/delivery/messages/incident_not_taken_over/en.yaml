sms: "{name} has not taken over. You still have the incident: {place}. {link}"

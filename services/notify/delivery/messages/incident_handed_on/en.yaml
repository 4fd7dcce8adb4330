sms: "{by} asks you to take over. {severity}. {place}. {description} Reply 1 to take over. {link}"

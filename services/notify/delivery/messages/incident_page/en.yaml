sms: "{severity}. {place}. {description} Reported by {reporter}, tel. {phone}. Reply 1 to take it. {link}"

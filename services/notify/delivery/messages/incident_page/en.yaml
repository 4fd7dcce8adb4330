sms: "{severity}. {place}. {description} From {reporter}, tel. {phone}. Reply 1 to acknowledge. {link}"

sms: "Portalen får ikke sendt e-post. Be IT-drift kontrollere {setting}. {link}"

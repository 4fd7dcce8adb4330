sms: "Portalen får ikkje sendt e-post. Be IT-drift kontrollere {setting}. {link}"

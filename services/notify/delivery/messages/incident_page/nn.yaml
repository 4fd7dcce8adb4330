sms: "{severity}. {place}. {description} Meld av {reporter}, tlf. {phone}. Svar 1 for å ta hendinga. {link}"

sms: "{severity}. {place}. {description} Meldt av {reporter}, tlf. {phone}. Svar 1 for å ta hendelsen. {link}"

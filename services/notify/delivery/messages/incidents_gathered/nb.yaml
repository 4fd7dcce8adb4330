sms: "{place}. {description} Tlf. {phone}. Kommet i tillegg på kort tid: {more}. Se alle i portalen, eller svar 1 for å ta én om gangen. {link}"

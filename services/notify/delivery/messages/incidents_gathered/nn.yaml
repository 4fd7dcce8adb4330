sms: "{place}. {description} Tlf. {phone}. Kome i tillegg på kort tid: {more}. Sjå alle i portalen, eller svar 1 for å ta éi om gongen. {link}"

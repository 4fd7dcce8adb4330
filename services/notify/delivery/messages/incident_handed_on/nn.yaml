sms: "{by} ber deg ta over. {severity}. {place}. {description} Svar 1 for å ta over. {link}"

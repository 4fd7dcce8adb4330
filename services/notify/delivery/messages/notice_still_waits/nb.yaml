sms: "{title}. Meldingen fra {by} er ikke publisert. Les og publiser den nå. {link}"

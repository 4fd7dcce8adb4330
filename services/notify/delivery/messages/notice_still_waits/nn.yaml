sms: "{title}. Meldinga frå {by} er ikkje publisert. Les og publiser ho no. {link}"

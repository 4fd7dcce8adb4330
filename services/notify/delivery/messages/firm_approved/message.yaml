audience: firm
urgency: ordinary
channels: [sms, email]
values: [firm, orgnr, note, link]

audience: firm
urgency: ordinary
channels: [email]
values: [firm, orgnr, day]

audience: firm
urgency: ordinary
channels: [email]
values: [gone, gone_orgnr, firm, orgnr]

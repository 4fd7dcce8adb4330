audience: firm
urgency: ordinary
channels: [sms, email]
values: [firm, orgnr, reason]

audience: person
urgency: ordinary
channels: [sms, email]
values: [place, order, kind, link]

audience: firm
urgency: ordinary
channels: [email]
values: [name, link]

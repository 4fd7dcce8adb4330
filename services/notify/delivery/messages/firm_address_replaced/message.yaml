audience: firm
urgency: ordinary
channels: [email]
values: [firm, address, link]

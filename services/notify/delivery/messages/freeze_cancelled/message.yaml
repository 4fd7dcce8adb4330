audience: firm
urgency: ordinary
channels: [email]
values: [starts, ends, link]

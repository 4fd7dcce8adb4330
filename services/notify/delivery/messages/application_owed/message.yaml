audience: firm
urgency: ordinary
channels: [email]
values: [type, place, link]

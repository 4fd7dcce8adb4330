audience: firm
urgency: ordinary
channels: [email]
values: [place, type, senders, parts, link]

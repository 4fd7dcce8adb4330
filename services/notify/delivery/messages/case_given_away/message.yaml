audience: firm
urgency: ordinary
channels: [email]
values: [number, type, place, firm, reason, pending, link]

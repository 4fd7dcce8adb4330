audience: firm
urgency: ordinary
channels: [email]
values: [number, type, place, reason, pending, link]

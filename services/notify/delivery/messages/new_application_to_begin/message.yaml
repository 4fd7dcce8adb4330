audience: firm
urgency: ordinary
channels: [email]
values: [number, type, place, former, reason, link]

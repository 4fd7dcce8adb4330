audience: firm
urgency: ordinary
channels: [email]
values: [number, type, place, former, reason, pending, link]

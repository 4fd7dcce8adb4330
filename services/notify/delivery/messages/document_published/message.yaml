audience: firm
urgency: ordinary
channels: [email]
can_wait: true
values: [number, type, place, link]

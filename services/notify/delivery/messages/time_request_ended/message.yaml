audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, settled, link]

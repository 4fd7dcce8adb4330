audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, link]

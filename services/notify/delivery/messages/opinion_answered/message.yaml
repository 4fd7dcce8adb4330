audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, unit, by, link]

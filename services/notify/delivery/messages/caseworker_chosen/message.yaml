audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, firm, by, link]

audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, firm, link]

audience: caseworker
urgency: ordinary
channels: [email]
values: [number, place, link]

audience: caseworker
urgency: ordinary
channels: [email]
values: [number, day, link]

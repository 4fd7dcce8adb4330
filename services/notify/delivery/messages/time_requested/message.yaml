audience: caseworker
urgency: ordinary
channels: [email]
values: [number, type, place, firm, time_limit, day, said, link]

audience: caseworker
urgency: ordinary
channels: [email]
values: [number, place, firm, order, kind, window, why, link]

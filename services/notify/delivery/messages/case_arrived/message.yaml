audience: caseworker
urgency: ordinary
channels: [email]
can_wait: true
values: [number, type, place, firm, link]

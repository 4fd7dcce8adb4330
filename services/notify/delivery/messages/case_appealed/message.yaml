audience: person
urgency: ordinary
channels: [email]
values: [number, type, place, firm, late, link]

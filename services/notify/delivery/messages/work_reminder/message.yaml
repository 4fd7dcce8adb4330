audience: person
urgency: ordinary
channels: [email]
values: [number, type, place, deadline, link]

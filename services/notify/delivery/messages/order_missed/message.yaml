audience: person
urgency: ordinary
channels: [email]
values: [number, place, order, kind, window, link]

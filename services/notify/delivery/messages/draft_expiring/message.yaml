audience: person
urgency: ordinary
channels: [email]
values: [type, place, day, link]

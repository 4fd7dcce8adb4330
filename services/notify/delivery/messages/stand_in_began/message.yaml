audience: person
urgency: ordinary
channels: [email]
values: [absent, day, count, link]

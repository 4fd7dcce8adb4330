audience: person
urgency: ordinary
channels: [email]
values: [starts, ends, link]

audience: person
urgency: ordinary
channels: [email]
values: [number, name, settled, said, link]

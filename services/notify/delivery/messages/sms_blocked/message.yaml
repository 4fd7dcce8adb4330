audience: person
urgency: ordinary
channels: [email]
values: [name, phone, link]

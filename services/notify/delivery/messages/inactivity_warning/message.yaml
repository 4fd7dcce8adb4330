audience: person
urgency: ordinary
channels: [email]
values: [day, link]

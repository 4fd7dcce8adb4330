audience: person
urgency: ordinary
channels: [email]
values: [by, count, link]

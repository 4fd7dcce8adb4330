audience: person
urgency: ordinary
channels: [email]
values: [filename, case, reason, link]

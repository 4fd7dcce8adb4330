audience: caseworker
urgency: ordinary
channels: [email]
values: [name, link]

audience: caseworker
urgency: ordinary
channels: [email]
values: [name, created_by, host, link]

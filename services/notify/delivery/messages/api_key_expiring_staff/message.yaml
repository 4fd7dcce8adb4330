audience: caseworker
urgency: ordinary
channels: [email]
values: [name, expires_at, link]

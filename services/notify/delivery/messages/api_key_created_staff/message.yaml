audience: caseworker
urgency: ordinary
channels: [email]
values: [name, created_by, expires_at, link]

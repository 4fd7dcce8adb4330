audience: caseworker
urgency: ordinary
channels: [email]
can_wait: true
values: [firm, link]

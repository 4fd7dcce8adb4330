audience: firm
urgency: ordinary
channels: [email]
values: [what, until, reason, link]

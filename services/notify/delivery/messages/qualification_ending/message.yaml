audience: firm
urgency: ordinary
channels: [email]
values: [firm, title, certificate, day, link]

audience: firm
urgency: ordinary
channels: [email]
secret: token
values: [firm, link, until]

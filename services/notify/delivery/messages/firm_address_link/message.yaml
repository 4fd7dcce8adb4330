audience: firm
urgency: code
channels: [email]
secret: token
values: [firm, link, until]

audience: person
urgency: code
channels: [email]
secret: token
values: [link, until]

audience: person
urgency: ordinary
channels: [sms, email]
secret: token
values: [number, day, link]

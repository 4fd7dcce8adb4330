audience: person
urgency: code
channels: [sms]
secret: code
values: [until]

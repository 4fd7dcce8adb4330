audience: person
urgency: ordinary
channels: [sms]
at_night: true
secret: token
values: [reference, phone, link]

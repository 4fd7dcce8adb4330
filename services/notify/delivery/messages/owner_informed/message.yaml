audience: person
urgency: ordinary
channels: [sms, email]
secret: token
values: [number, outcome, next_step, day, link]

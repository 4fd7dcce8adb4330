audience: person
urgency: ordinary
channels: [sms, email]
secret: token
values: [number, firm, answer_by, day, link]

audience: person
urgency: ordinary
channels: [sms]
values: [reference, phone]

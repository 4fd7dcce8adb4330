audience: person
urgency: ordinary
channels: [sms]
at_night: true
values: [reference, phone]

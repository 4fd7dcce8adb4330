audience: person
urgency: ordinary
channels: [sms, email]
at_night: true
values: [by, effects, link]

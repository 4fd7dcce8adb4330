audience: person
urgency: ordinary
channels: [sms, email]
at_night: true
values: [starts, ends, link]

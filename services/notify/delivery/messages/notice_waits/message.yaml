audience: person
urgency: ordinary
channels: [sms, email]
at_night: true
values: [title, by, link]

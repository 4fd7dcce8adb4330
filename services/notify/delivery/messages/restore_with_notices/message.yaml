audience: person
urgency: ordinary
channels: [sms, email]
at_night: true
values: [count, title, starts, ends, link]

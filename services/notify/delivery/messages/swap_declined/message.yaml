audience: person
urgency: ordinary
channels: [sms, email]
values: [name, starts, ends, link]

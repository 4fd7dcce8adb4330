audience: person
urgency: ordinary
channels: [sms, email]
values: [name, starts, ends, in_return, link]

audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, starts, ends, due, link]

audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, parts, link]

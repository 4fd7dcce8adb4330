audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, title, details, reason, link]

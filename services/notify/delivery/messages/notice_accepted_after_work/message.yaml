audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, reason, link]

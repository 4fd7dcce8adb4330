audience: person
urgency: ordinary
channels: [sms, email]
values: [number, place, link]

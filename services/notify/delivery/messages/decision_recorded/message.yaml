audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, outcome, appeal, link]

audience: person
urgency: ordinary
channels: [sms, email]
values: [number, type, place, settled, deadline, reason, link]

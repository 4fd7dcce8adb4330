audience: person
urgency: ordinary
channels: [sms, email]
values: [number, place, order, kind, window, reason, link]

audience: firm
urgency: ordinary
channels: [sms, email]
can_wait: true
values: [number, type, place, link]

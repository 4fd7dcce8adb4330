audience: firm
urgency: ordinary
channels: [sms, email]
values: [title, when, place, reason, link]

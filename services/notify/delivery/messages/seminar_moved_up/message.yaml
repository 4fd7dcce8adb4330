audience: firm
urgency: ordinary
channels: [sms, email]
values: [title, when, place, count, link]

audience: person
urgency: ordinary
channels: [sms]
values: [setting, link]

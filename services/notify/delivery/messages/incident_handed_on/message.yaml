audience: on_call
urgency: emergency
channels: [sms]
values: [by, severity, place, description, link]

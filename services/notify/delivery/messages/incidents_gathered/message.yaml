audience: on_call
urgency: emergency
channels: [sms]
values: [place, description, phone, more, link]

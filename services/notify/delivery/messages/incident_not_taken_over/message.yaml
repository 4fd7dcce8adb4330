audience: on_call
urgency: emergency
channels: [sms]
values: [name, place, link]

audience: on_call
urgency: emergency
channels: [sms]
values: [by, place, link]

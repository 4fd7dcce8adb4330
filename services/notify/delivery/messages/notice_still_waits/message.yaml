audience: on_call
urgency: emergency
channels: [call, sms]
values: [title, by, link]

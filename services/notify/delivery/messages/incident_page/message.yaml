audience: on_call
urgency: emergency
channels: [call, sms]
values: [severity, place, description, reporter, phone, link]

audience: person
urgency: ordinary
channels: [sms, email]
at_night: true # public_notices/alerts.py applies the quiet hours
values: [title, lead, advice, note, link, stop_link]

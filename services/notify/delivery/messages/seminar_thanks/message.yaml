audience: firm
urgency: ordinary
channels: [email]
values: [title, note, link]

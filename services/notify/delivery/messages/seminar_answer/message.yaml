audience: firm
urgency: ordinary
channels: [email]
values: [title, question, note, link]

audience: firm
urgency: ordinary
channels: [email]
values: [title, lead, advice, note, link]

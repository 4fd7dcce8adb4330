audience: firm
urgency: ordinary
channels: [email]
values: [title, when, place, count, link]

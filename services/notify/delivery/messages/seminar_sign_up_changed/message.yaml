audience: firm
urgency: ordinary
channels: [email]
can_wait: true
values: [title, when, place, count, link]

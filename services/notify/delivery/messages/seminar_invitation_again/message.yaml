audience: firm
urgency: ordinary
channels: [email]
values: [title, items, place, day, link, stop_link]

audience: firm
urgency: ordinary
channels: [email]
values: [title, note, items, place, day, link, stop_link]

audience: person
urgency: ordinary
channels: [email]
values: [left_out, link]

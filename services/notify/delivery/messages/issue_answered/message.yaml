audience: person
urgency: ordinary
channels: [email]
values: [what, note, question, link]

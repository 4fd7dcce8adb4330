audience: person
urgency: ordinary
channels: [email]
values: [what, at]

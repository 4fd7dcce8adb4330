audience: person
urgency: ordinary
channels: [email]
values: [number, type, place, reason, completion_letter, link]

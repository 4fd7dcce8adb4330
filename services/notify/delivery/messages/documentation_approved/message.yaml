audience: person
urgency: ordinary
channels: [email]
can_wait: true
values: [number, type, place, reason, completion_letter, link]

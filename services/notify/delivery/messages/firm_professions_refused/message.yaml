audience: firm
urgency: ordinary
channels: [email]
values: [professions, reason]

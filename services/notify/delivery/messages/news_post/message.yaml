audience: person
urgency: bulk
channels: [email]
values: [title, lead, link, stop_link]

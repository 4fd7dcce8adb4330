administration:
  - {href: /oppsett/oving, title: practices.title, lead: practices.lead, position: 160, roles: [administrator]}

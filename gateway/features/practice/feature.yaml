administration:
  - {href: /oppsett/oving, title: practices.title, lead: practices.lead, group: portal, position: 160, roles: [administrator]}
modules:
  practice: [/oving, /oppsett/oving]

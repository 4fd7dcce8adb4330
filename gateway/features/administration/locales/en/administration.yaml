administration:
  title: Administration
  lead: Settings that rarely change.
  ready: What to set up before firms can start.
  types: The forms that firms fill in, with new versions and the names of old forms.
  zones: Which zone a case goes to, and who is responsible.
  freezes: When firms cannot submit cases, and who is exempt.
  contacts: Who firms can contact, and about what.
  staff: Who works here, and their permissions.
  setup: Settings for the whole utility.
  trail: Who has done what, and who has tried to log in.
  running: Sent messages, and failed events waiting for a fix.
  group:
    casework: Casework
    content: Content and contacts
    access: Access
    fees: Fees
    integrations: Other systems
    portal: The portal

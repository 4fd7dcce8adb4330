administration:
  title: Administration
  lead: What is set up once and seldom changed.
  ready: What is missing before firms can begin.
  types: The forms that firms fill in, with new versions and the names of old forms.
  zones: Which zone a case goes to, and who has it.
  freezes: When firms cannot send in, and who is let through all the same.
  contacts: Whom firms can contact, and about what.
  staff: Who works here, and what they may do.
  setup: Choices for the whole utility.
  trail: Who has done what, and who has tried.
  running: Messages sent, and events that wait for something to be mended.

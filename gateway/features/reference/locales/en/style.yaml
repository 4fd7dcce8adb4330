style:
  title: Page patterns
  back: For developers
  lead: Pages are built from five patterns. A page has one main action.
  list: List
  list_use: The whole row is the link. A row has at most three lines.
  detail: Detail
  detail_use: Facts about one thing. Rare actions are in a menu.
  settings: Settings table
  settings_use: One row for each value. The form for a new one is beside or below them.
  form: Form
  form_use: One column. Help and errors are above the field.
  empty: Empty state
  empty_use: One sentence that says what is missing.

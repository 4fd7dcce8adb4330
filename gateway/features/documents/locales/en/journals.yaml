journals:
  title: Journal
  lead: The documents of all cases.
  views: What do you want to see?
  until: Shielded {day}
  view:
    today: Today
    week: This week
    period: Choose days
    ending: Shielding ends
    follow_up: To follow up
  none:
    today: Nothing has been journalled today.
    week: Nothing has been journalled this week.
    period: Nothing was entered on these days.
    ending: No shielding ends within 30 days.
    follow_up: No document waits to be followed up.
  file: Download as a spreadsheet (CSV)
  column:
    case: Case number
    number: Document number
    type: Type
    title: Title
    file: File
    dated: Document date
    entered: Entered
    by: Added by
    shielded: Restricted under
    until: Restricted until and including
    followed_up: Followed up

journals:
  title: Journal
  lead: Documents from all cases.
  views: What do you want to see?
  until: Restricted {day}
  view:
    today: Today
    week: This week
    period: Choose dates
    ending: Restriction ending
    follow_up: To follow up
  none:
    today: No journal entries today.
    week: No journal entries this week.
    period: No journal entries on these dates.
    ending: No restrictions end in the next 30 days.
    follow_up: No documents need following up.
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
    until: Last day of restriction
    followed_up: Followed up
    running_number: Running number
    correspondent: Sender or recipient
    case_title: Case title

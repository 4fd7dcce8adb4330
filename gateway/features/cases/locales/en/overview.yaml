start:
  figures: Overview
  at_least: '{count}+'
  ours: waiting for you
  theirs: being handled by us
  drafts: in draft
  unread: with something new
  next: What you must do now
cases:
  news: New since last time
filter:
  title: Filter, sort and download
  type: Type of case
  status: Status
  due: Deadline
  due_in:
    overdue: Passed
    week: Within a week
    month: Within a month
  urgency: Urgency
  urgent: Urgent
  zone: Zone
  assignee: Caseworker
  assigned:
    me: Me
    none: Nobody
  sort: Order
  by:
    latest: Latest change first
    oldest: Oldest change first
    due: Nearest deadline first
    submitted: Latest submitted first
  all: All
  apply: Show
  clear: Remove the filters
  name: Name of this view
  save: Save this view
  saved: Saved views
  drop: Delete the view {name}
  file: Download as spreadsheet (CSV)
csv:
  number: Case number
  type: Type of case
  title: Title
  status: Status
  waiting_on: Waiting for
  place: Place
  firm: Firm
  orgnr: Organisation number
  zone: Zone
  caseworker: Caseworker
  submitted: Submitted
  expected: Answer expected
  due: Deadline
  changed: Changed
refusal:
  ViewNotFound: We cannot find the view.
  TooManyViews: You have saved as many views as there is room for. Delete one first.

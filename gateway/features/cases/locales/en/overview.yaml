start:
  figures: Overview
  at_least: '{count}+'
  ours: waiting for you
  theirs: being processed by us
  drafts: in draft
  unread: with updates
  next: What you need to do now
cases:
  news: New since your last visit
filter:
  title: Filter, sort and download
  type: Case type
  status: Status
  due: Deadline
  due_in:
    overdue: Overdue
    week: Within a week
    month: Within a month
  urgent: Urgent
  zone: Zone
  assignee: Caseworker
  assigned:
    me: Me
    none: Unassigned
  sort: Sort by
  by:
    latest: Most recently changed
    oldest: Least recently changed
    due: Earliest deadline
    submitted: Most recently submitted
  all: All
  apply: Apply
  clear: Clear filters
  name: View name
  save: Save this view
  saved: Saved views
  drop: Delete the view {name}
  file: Download as spreadsheet (CSV)
csv:
  number: Case number
  type: Case type
  title: Title
  status: Status
  waiting_on: Waiting for
  place: Location
  firm: Firm
  orgnr: Organisation number
  zone: Zone
  caseworker: Caseworker
  submitted: Submitted
  expected: Response expected
  due: Deadline
  changed: Changed
  decided: Decided
  closed: Closed
  handling_days: Handling time (days)
  utility_days: With the utility (days)
  firm_days: Waiting for the firm (days)
  within_deadline: Answered within the deadline
refusal:
  ViewNotFound: We cannot find the view.
  TooManyViews: You have reached the maximum number of saved views. Delete one first.

start:
  title: Today
  search_hint: Address, customer, meter
  usual_types: Usual case types
  agenda: In the calendar today
  in_calendar: in the calendar today
  work: Work in progress
  latest: Recently changed
  all_cases: All cases
  duties:
    one: obligation
    other: obligations
  task:
    question: Answer the question
    deficiency: Answer the deficiency letter
    correction: Correct the faults
    documentation: Deliver documentation
    work: Document and report completion
    owner_waiting: Get the owner's confirmation
    owner_objected: Follow up the owner's objection
  count:
    question:
      one: question from us
      other: questions from us
    deficiency:
      one: deficiency letter
      other: deficiency letters
    correction:
      one: case to correct
      other: cases to correct
    documentation:
      one: lacks documentation
      other: lack documentation
    work:
      one: to report as completed
      other: to report as completed
    owner_waiting:
      one: awaits the owner's confirmation
      other: await the owner's confirmation
    owner_objected:
      one: has an objection from the owner
      other: have an objection from the owner
  at_least: '{count}+'
  theirs: being processed by us
  drafts: in draft
  unread: with updates
  due_today: Due today
cases:
  news: New since your last visit
filter:
  fitter: Fitter
  task: Task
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
  charged: Fees including VAT
  customer: Customer
  own_reference: The firm's reference
refusal:
  ViewNotFound: We cannot find the view.
  TooManyViews: You have reached the maximum number of saved views. Delete one first.

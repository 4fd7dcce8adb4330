start:
  title: Today
  search_hint: Address, customer, meter
  usual_types: Usual case types
  water_off: The water is off. Book a time to turn it on
  all_cases: All cases
  task:
    question: Answer the question
    deficiency: Answer the deficiency letter
    correction: Correct the faults
    documentation: Deliver documentation
    work: Document and report completion
    owner_waiting: Get the owner's confirmation
    owner_objected: Follow up the owner's objection
    warn_neighbours: Notify those who will lose their water
    new_time: Choose a new time for the order
  at_least: '{count}+'
  due_today: Due today
  lists: "Other lists"
  shared_tasks: "Tasks in other firms' cases"
cases:
  news: New since your last visit
filter:
  fitter: Person responsible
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

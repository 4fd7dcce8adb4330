report:
  title: Statistics
  menu: Statistics
  lead: '{utility}, from {since} to {until} inclusive. Created {today}.'
  stages: Where does the time go?
  stages_lead: Mean days per answered case. Select a figure to see its cases.
  key_figures: Key figures
  key_figure: Cases
  this_period: This period
  year_before: The year before
  mean_days: '{days} days'
  in_cases: (in {number} of {of} cases)
  figure:
    untaken: Waiting to be taken
    handling: Being handled
    firm: Waiting for the firm
    opinion: Waiting for an opinion
    approval: Waiting for approval
    received: Received
    answered: Answered
    after_deadline: Answered after the deadline
    backlog: Backlog at the end of the period
  all_chapters: All
  twelve_months: Last twelve months
  this_year: This year
  last_year: Last year
  download: Download spreadsheet
  print: Print
  months: Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec
  chart: 'Bar chart: {title}. The figures are in the table that follows.'
  none: Nothing to count.
  total: Total
  table: Table
  row: Row
  no_zone: No zone
  unassigned: Unassigned
  erased: Deleted user
  aged: '{first}–{last} days'
  older: Over {days} days
  incidents_unavailable: The incident figures are unavailable. The rest of the report is complete. Try again shortly.
  chapter:
    saker: Cases
    restanse: Backlog today
    mangler: Deficiencies
    bestillinger: Orders
    hendelser: Incidents
  section:
    months: Handling time by month
    types: Handling time by case type
    age: Backlog by age
    zone: Backlog by zone
    person: Backlog by caseworker
    orders: Orders by kind of work
    incidents: Incidents by month
    severity: Incidents by severity
  group:
    month: Cases by month
    type: Cases by type
    age: Backlog by age
    zone: Backlog by zone
    person: Backlog by caseworker
    order: Orders
    incident_month: Incidents by month
    severity: Incidents by severity
    stage: Time by stage
  heading:
    stage: Stage
    month: Month
    type: Case type
    age: Age
    zone: Zone
    person: Caseworker
    order: Work
    incident_month: Month
    severity: Severity
  measure:
    received: Received
    answered: Answered
    unanswered: Withdrawn or closed unanswered
    median_days: Median (days)
    p90_days: 90th percentile (days)
    utility_median_days: With the utility, median (days)
    utility_p90_days: With the utility, 90th percentile (days)
    utility_mean_days: With the utility, mean (days)
    firm_mean_days: With the firm, mean (days)
    within_deadline: Within the deadline
    after_deadline: After the deadline
    within_deadline_share: Within the deadline (%)
    cases: Cases in backlog
    with_utility: With the utility
    not_overdue: With the utility, not overdue
    overdue: Overdue
    with_firm: With the firm
    oldest_days: Oldest (days)
    placed: Placed
    urgent: Urgent
    carried_out: Carried out
    open: Open
    called_off: Cancelled or rejected
    wasted_trips: Wasted trips
    median_days_to_work: Median wait (days)
    incidents: Incidents
    median_minutes_to_taken: Taken by duty officer, median (min)
    p90_minutes_to_taken: Taken by duty officer, 90th percentile (min)
    median_minutes_to_water_off: Until the water was off, median (min)
    median_minutes_without_water: Without water, median (min)
    mean_days: Time in the stage, mean (days)
    in_stage: Cases in the stage
  definitions: How the figures are calculated
  defined:
    volumes: A case is answered when it gets a decision or a statement, or is acknowledged. A case that is handled again is counted again, but listed once. Cases that ended in an earlier system are not included.
    time: Handling time is the calendar days from receipt to the answer. An answer on the same day is 0 days. The case counts in the month of its answer.
    percentiles: Half of the cases were answered within the median, and nine in ten within the 90th percentile.
    stages: Each day counts in one stage. A case waits for the firm from a deficiency letter until all its items are answered or waived, and for approval while a proposal is with the approver. Otherwise it waits for an opinion as long as a request is unanswered. The number in brackets is the cases that spent at least one day in the stage.
    deadline: The deadline is the one in force at the answer, with pauses and extensions.
    backlog: The backlog is the cases that are received and not answered. Overdue cases are among those with the utility.
    orders: Orders count on the day they were placed. The wait runs until the booked day of work that was carried out.
    incidents: Incidents exclude tests, false reports and further reports of the same event. Time without water runs from the shut-off until the water was last turned on.
  download_table: Download the table
  contents: "Contents"

day:
  title: "Today's jobs"
  today: "Today, {day}"
  none: "No jobs today."
  all_done: "All of today's jobs are done."
  overdue: "Not reported as done"
  next: "Next: {day}"
  finished: "Done today"
  week: "Week plan"
  choose: "Choose zone and crew"
  all_crews: "All crews"
  call: "Call"
  route: "Directions"
  route_to: "to {place}, in Google Maps"
  internal_note: "Internal note"
  internal_note_help: "Only the utility sees it. It is stored in the case."
  to_answer:
    one: "One order awaits an answer"
    other: "{count} orders await an answer"
  opinions:
    one: One opinion awaits an answer
    other: "{count} opinions await an answer"

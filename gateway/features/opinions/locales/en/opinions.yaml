opinions:
  title: Internal opinions
  internal: The applicant sees neither questions nor answers.
  deadline_runs: The processing time keeps running while you wait.
  ask: Ask another unit for an opinion
  unit: Which unit do you ask?
  question: What do you want to know?
  due_on: Due date
  due_help: The unit is reminded the day after if it has not answered.
  send_request: Ask for an opinion
  no_units: There are no units to ask yet. An administrator adds them.
  due: Due by {day}
  answer: Opinion from {unit}
  send_answer: Send the opinion
  not_saved: Your text was not saved
  withdraw: Withdraw the request
  answered_by: Answered by {name}
  withdrawn_by: Withdrawn by {name}
  from_to: '{name} asks {unit}'
  to_answer: Waiting for your answer
  none_to_answer: Nobody is waiting for an opinion from your units.
  asked: You are waiting for
  none_asked: You are not waiting for any opinions.
  state:
    open: Awaiting answer
    overdue: Overdue
    answered: Answered
    withdrawn: Withdrawn
    lapsed: The case has ended
units:
  title: Units
  lead: Whom caseworkers can ask for an internal opinion.
  none: No units yet.
  new: New unit
  name: Name
  name_help: For example Operations or Planning.
  members: Who answers for the unit?
  members_help: All of them are emailed, and one answers. The list shows staff who can read cases, except auditors.
  email: Shared email address
  email_help: Also gets the question and the reminder.
  no_members: Nobody can answer
  save: Save the unit
  delete: Delete the unit
  delete_help: The opinions that it has given remain on their cases.
field:
  unit_unknown: We cannot find the unit.
  unit_empty: The unit has nobody who can answer.
  unit_name_taken: Another unit has this name.
  member_unknown: One of the people you chose cannot answer on cases here.
refusal:
  UnitNotFound: We cannot find the unit.
  UnitHasOpenRequests: The unit cannot be deleted while someone is waiting for its opinion.
  OpinionNotFound: We cannot find the request.
  OpinionNotOpen: The request has been answered or withdrawn, or the case has ended.
  NotInUnit: Only members of the unit can answer.
trail:
  kind:
    unit: Unit
  did:
    unit_saved: Unit saved
    unit_deleted: Unit deleted
    opinion_requested: Internal opinion requested
    opinion_overdue: Reminder of an internal opinion
    opinion_request_withdrawn: Request for an internal opinion withdrawn
    opinion_answered: Internal opinion given
audit:
  fact:
    unit_name: Unit
    due_on: Due date
    asked_by: Asked by
    answered_by: Answered by

absences:
  title: Absence
  lead: When an approver is away, their stand-in is notified of pending proposals.
  days: '{first} to {last}'
  by: 'Stand-in: {name}'
  end: End absence
  add: Add an absence
  who: Who is away?
  choose: Select
  first: First day
  last: Last day
  stand_in: Stand-in
  stand_in_help: Another approver.
  save: Save
  alone: There is no other approver. An administrator can give a colleague the role.
  on_case: '{name} is away until {last}. Stand-in: {stand_in}'
  stood_in: 'Stand-in for {name}'
  nobody_here: No one who is available can make this decision, because approvers cannot approve their own proposals. Ask the person who is away, or ask an administrator to make a colleague an approver.
  name_approver: Make a colleague an approver
field:
  no_approver: Choose an approver.
  already_away: This absence has already been added. End it first.
  away_too: Choose someone who is not also away then.
  before_start: The last day is before the first.
  in_the_past: That date is in the past.
trail:
  kind:
    absence: Absence
  did:
    absence_added: Absence added
    absence_ended: Absence ended
    stand_in_began: Stand-in notified

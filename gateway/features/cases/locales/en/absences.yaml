absences:
  title: Absence
  lead: When an approver is away, the stand-in is told of the proposals that wait.
  days: '{first} to {last}'
  by: 'Stand-in: {name}'
  end: End the absence
  add: Add an absence
  who: Who is away?
  choose: Choose
  first: First day
  last: Last day
  stand_in: Stand-in
  stand_in_help: Another approver.
  save: Save
  alone: There is no other approver. An administrator can give a colleague the role.
  on_case: '{name} is away until {last}. Stand-in: {stand_in}'
  stood_in: 'Stand-in for {name}'
  nobody_here: 'Nobody who is here now can decide: whoever proposed it does not decide their own proposal. Ask the person who is away, or ask an administrator to make a colleague an approver.'
  name_approver: Make a colleague an approver
field:
  no_approver: Choose an approver.
  already_away: The absence is entered already. End it first.
  away_too: Choose somebody who is not away then.
  before_start: The last day is before the first.
  in_the_past: That day has passed.
trail:
  kind:
    absence: Absence
  did:
    absence_added: Absence entered
    absence_ended: Absence ended
    stand_in_began: Stand-in told

handovers:
  title: Assign cases to a colleague
  lead: Select the cases and choose who to assign them to. Everyone affected is notified.
  all: Select all
  none: Clear selection
  who: Assign to
  choose: Select
  nobody: No one (return to the queue)
  give: Assign cases
  given:
    one: 1 case assigned to {name}.
    other: "{count} cases assigned to {name}."
  returned:
    one: 1 case returned to the queue.
    other: "{count} cases returned to the queue."
  refused: These cases were not reassigned
  tick: Select case {number}
trail:
  kind:
    handover: Reassigned cases
  did:
    cases_handed_over: Several cases reassigned

handovers:
  title: Hand over several cases
  lead: Tick the cases, and choose who gets them. Those concerned are told.
  all: Tick all
  none: Untick all
  who: Who gets the cases?
  choose: Choose
  nobody: Nobody, back to the queue
  give: Hand over the cases
  given:
    one: One case has been given to {name}.
    other: '{count} cases have been given to {name}.'
  returned:
    one: One case is back in the queue.
    other: '{count} cases are back in the queue.'
  refused: These were not moved
  tick: Tick case {number}
trail:
  kind:
    handover: Cases handed over
  did:
    cases_handed_over: Several cases handed over

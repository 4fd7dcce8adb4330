effect:
  title:
    held: the work must wait
    released: the hold is released
    drawings: other drawings apply
    conditions: the conditions have changed
    replaced: the permit is replaced
    ended: the permit has ended
    restored: the permit applies again
  details:
    held: The work must wait until we notify you. You cannot report the start or order work, but water that is shut off is turned on as usual.
    released: The work need no longer wait. It must follow the decision and the drawings at the top of the case.
    drawings: The approved plans have changed. Use only the drawings at the top of the case.
    conditions: The conditions of an exemption or revised plans are new or changed. They are at the top of the case.
    replaced: The permit is replaced by a new one. You need no longer report in this case.
    ended: The permit has ended, and no longer allows use or work. The case lists any tasks that remain.
    restored: The permit applies again, with the same tasks and deadlines as before.
  waiting: "{kind}, {number}, is not decided."
  refused: "{kind}, {number}, is not granted."
  zone:
    held: The zone has orders in the case. Do not carry them out until the hold is released. Water that is shut off is turned on as usual.
    other: The zone has orders in the case. Check what applies before you go out.
reversal:
  title:
    announced: notice of reversal
    dropped: the decision stands
    reversed: the decision no longer applies
  details:
    announced: We are considering reversing the decision. It applies until further notice. The applicant may comment in the case up to and including {day}.
    dropped: We have withdrawn the notice of reversal.
    reversed: The decision is set aside, and the case will be decided again. If work was approved, it must wait for the new decision. The letter is among the case's documents.

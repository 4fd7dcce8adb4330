approval:
  heading:
    statement: We have given our statement. It does not allow you to start work.
    permit_to_build: The case is approved. You do not report a start or completion in this case.
    permit_for_period: The case is approved. The permit has no end date.
    registration: The case is approved. You do not report a start or a completion.
    work_done: We have approved the work that was done.
  until: The case is approved. The permit is valid up to and including {day}.
  expired: The permit expired on {day}.
  valid_until: Valid until
  work_to_document: The work has already been done. Deliver the documentation, and report the work as complete.
  under_way: The notice has been accepted. Report completion when the work is done.
  delivered: We have answered your order. See the case's documents.
  must_wait: The work may not start until you have our response.
  may_start: You may start the work without waiting for our response.
  for_staff:
    statement: The answer is a statement, and does not allow work to start.
    permit_for_period: The case concerns a permit without a start deadline.
    registration: The case concerns something that already exists. No work follows the answer.
    work_done: The case concerns work that has already been done.

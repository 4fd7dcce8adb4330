owner_news:
  handling: We are handling a case about your property
  approved: The application for your property is approved
  accepted: The notice of work on your property is accepted
  refused: The case about your property is not approved
  statement: We have given a statement about your property
  completed: The work on your property has a completion letter
  closed: The case about your property is closed
  withdrawn: The case about your property is withdrawn
  lapsed: The permit for your property has lapsed
  advance_notice: Advance notice of a repair order for your property
  ordered: You have received a repair order
  overdue: The repair order is overdue
  fulfilled: The repair order is fulfilled
  revoked: The repair order or its notice no longer applies
  reopened: We are handling the case about your property again
  upheld: The decision remains in force after the appeal
  set_aside: The decision is set aside
  corrected: The decision about your property is corrected
  held: The work on your property must wait
  may_be_reversed: We may reverse the decision about your property
  released: The work on your property need no longer wait
  not_reversed: The decision about your property will not be reversed
  resumed: The repair order applies again
  repaired: The fault is repaired, and we will issue no order
owner_next:
  read: The link says what happens next.
  comment: You can comment until {day}.
  repair: "Deadline for the repair: {day}."
  appeal: Read the decision and the time to appeal.

expected:
  interim: "You will have an answer by {day}."
  appeal: This concerns the appeal against the decision.
appeal_late: The appeal was received after the deadline. A manager will decide whether it can still be considered.
other_party: Another party
appeal_step:
  cancelled: "it was registered on this case by mistake, and the decision remains in force."
  admitted: it will be considered even though it was late.
  timely: it was in time, and will be considered.
  rejected: "it has been rejected."
  withdrawn: "it has been withdrawn."
  sent_on: "the decision is unchanged, and the appeal has been sent to the appeal body."
  upheld: the appeal body has upheld the decision.
  overturned: "the decision has been set aside, and a new one will be made."
completeness:
  free: The firm submitted this without being asked.
  own_case: "This is a separate case: {kind}, {number}."
unnumbered: without a number
see_case: (See the case in the portal.)
reopened:
  anew: It will be processed again.
  not_accepted: "The notice is no longer accepted, and the letters that say so do not apply. Do not start work until you have a new answer. If the notice should not be processed, you can withdraw it."
  credited: "The fee has been credited."
  as_before: It has returned to the status it had before it was closed.
  report_undone: The report that the work was started or completed has been cancelled. Report it again when the time comes.
handover:
  orders: "Open orders go with the case: {numbers}. {payer} pays any new fees for them."
  letter: The case has an unanswered deficiency letter.
  water_off: The water is off now.

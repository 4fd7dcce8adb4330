expected:
  interim: "You will have an answer by {day}."
appeal_late: "The appeal came after the time limit. A leader decides whether it will be considered all the same."
appeal_step:
  admitted: "it will be considered although it came late."
  rejected: "it has been rejected."
  withdrawn: "it has been withdrawn."
  sent_on: "the decision is unchanged, and the appeal has been sent to the appeal body."
  upheld: "the appeal body has found that the decision stands."
  overturned: "the decision has been set aside, and a new one will be made."
completeness:
  free: "The firm sent this of its own accord."
  own_case: "It is a case of its own: {kind}, {number}."
reopened:
  anew: "It is handled anew."
  as_before: "It is as it was before it was closed."

trail:
  did:
    decision_corrected: Error in decision corrected
action:
  correct_decision: Correct an error in the decision
timeline:
  correct_decision: Error in the decision corrected
reason:
  no_decision: The case has no decision to correct.
field:
  same_number: You can correct a condition, but not remove or split it. To add a condition, reverse the decision.
  unchanged: Nothing has been changed.
decision:
  correct_words: For typos and other obvious errors. The applicant gets a new letter, marked as corrected, which replaces the first. The outcome and decision date do not change.
  correct_conditions: One condition per line, in the same order as before.
  client_name: Name of the person or business that the decision concerns
  corrected_what: What was corrected?
  corrected_help: This appears in the letter to the applicant.
  appeal_anew: The correction changes the substance of the decision. The appeal period restarts.
  corrected: 'Corrected {day}: {what}'

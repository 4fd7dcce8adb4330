trail:
  did:
    decision_corrected: Slip in a decision corrected
action:
  correct_decision: Correct a slip in the decision
timeline:
  correct_decision: A slip in the decision was corrected
reason:
  no_decision: The case has no decision to correct.
field:
  same_number: Each condition can be corrected, but not removed or divided. If a new condition is needed, the case must be opened again.
  unchanged: Nothing has been changed.
decision:
  correct_words: For misprints and other obvious slips. The firm gets a new letter, marked as corrected, in place of the first. The outcome and the date of the decision stand.
  correct_conditions: One condition on each line, in the same order as before.
  corrected_what: What was corrected?
  corrected_help: Stands in the letter to the firm.
  appeal_anew: The correction changes what was decided. The time limit for an appeal starts again.
  corrected: 'Corrected {day}: {what}'

trail:
  did:
    appeal_prepared: Appeal made ready for the appeal body
action:
  prepare_appeal: Write to the appeal body
timeline:
  prepare_appeal: The decision is kept, and the appeal goes to the appeal body
reason:
  appeal_not_prepared: Write the letter to the appeal body first.
documents:
  letter:
    appeal: To the appeal body
appeals:
  the_body: the appeal body
  letter: Letter to the appeal body
  letter_words: |-
    We send you the appeal in case {number} for a decision (Public Administration Act, section 33).

    We have considered the appeal and do not change our decision.
  prepare_again: Write the letter again
  kept: We keep the decision, and send the appeal to the appeal body.
  to_send: Send the appeal to the appeal body.
  send_to: 'Send it to: {body}'
  goes_to: 'We send the appeal to: {body}'
  lies_with: 'Sent on {day} to: {body}'
  package: The package holds the letter with the appeal and the assessment, and the documents of the case. Shielded documents are included and marked. Internal ones are left out.
  two_cases: The appeal is a case of its own. Include the documents of both cases.
  being_written: The letter is being written. The package will be ready in a moment.
  as_pdf: Download as one PDF
  as_zip: Download as ZIP
  sent_words: Press when you have sent the package. The firm is told.

trail:
  did:
    appeal_prepared: Appeal prepared for the appeal body
action:
  prepare_appeal: Write to the appeal body
timeline:
  prepare_appeal: Decision upheld; the appeal will go to the appeal body
reason:
  appeal_not_prepared: Write the letter to the appeal body first.
documents:
  letter:
    appeal: To the appeal body
appeals:
  the_body: the appeal body
  letter: Letter to the appeal body
  letter_words: |-
    We refer the appeal in case {number} to you for a decision (Public Administration Act, §[forwarding]).

    We have considered the appeal and uphold our decision.
  prepare_again: Rewrite letter
  kept: We are upholding the decision and sending the appeal to the appeal body.
  to_send: Send the appeal to the appeal body.
  send_to: 'Send it to: {body}'
  goes_to: "We will send the appeal to: {body}"
  lies_with: 'Sent on {day} to: {body}'
  package: The package contains the letter with the appeal and the assessment, and the case documents. Restricted documents are included and marked. Internal documents are not included.
  two_cases: The appeal is a separate case. Include the documents from both cases.
  being_written: The letter is being generated. The package will be ready shortly.
  as_pdf: Download as one PDF
  as_zip: Download as ZIP
  sent_words: Confirm when you have sent the package. The applicant will be notified.

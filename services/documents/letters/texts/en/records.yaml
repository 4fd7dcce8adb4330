record:
  sent_by: Sent by
  generated: This document reproduces what was sent in Entreprenørportalen.
  enclosures.one: One file was enclosed. It is a separate document in the case.
  enclosures.other: '{count} files were enclosed. They are separate documents in the case.'
  filename:
    application: Submitted form
    answer: Answer
    message: Message
    appeal: Appeal
    outcome: Outcome
  title:
    application: 'Submitted form: {type}'
    answer: Answer to request for information {letter}
    supplement: Additional information
    message_in: Message from the firm
    message_out: Message to the firm
    accept_notice: The notice is acknowledged
    waive_items: Items waived in request for information {letter}
    withdraw_letter: Request for information {letter} is withdrawn
    deliver_completion: Notice of completion
    return_documentation: The final documentation must be corrected
    approve_documentation: The final documentation is approved
    answer_duty: Obligation reported as fulfilled
    withdraw: The case is withdrawn
    close: The case is closed
    reopen_notice: The notice has been reopened
    reopen: The case is reopened
    lapse: The permit has lapsed
    appeal: Appeal against the decision
    withdraw_appeal: The appeal is withdrawn
    admit_appeal: The appeal is admitted
    reject_appeal: The appeal is dismissed
    send_on_appeal: The appeal is sent to the appeal body
    overturn_decision: The decision is overturned on appeal
    uphold_decision: The decision is upheld on appeal

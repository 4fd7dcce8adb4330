next:
  yours:
    accept_notice: If everything is in order, accept the notice. Otherwise, ask for more information.
    approve_documentation: The documentation has been submitted. Check it, then approve it or send it back.
    close: If everything is in order, accept the notice. Otherwise, ask for more information.
    prepare_appeal: Process the appeal.
    assign: Assign the case to yourself to start.
    propose_decision: 'Assess the case: ask for information or propose a decision.'
    answer_statement: "Assess the case: ask for information or issue the statement."
    accept_supplement: The applicant has replied. Read the replies and accept them, or ask again.
    decide: "The proposal is waiting for you: make the decision or send it back."
decision:
  news_since: The applicant has submitted something new since the proposal was written.
  see_messages: View messages
  returned: '{name} sent the proposal back'
take_over:
  title: Take over the case from {name}
  words: "{name} is handling the case and will be notified when you take it over."
  submit: Yes, take over the case
refusal:
  HandledByAnother: Someone else is now handling the case.
note:
  write: Write an internal note
  save: Save note
dialogue:
  send_to_firm: Send to the firm
question:
  open: Unanswered question
  for_firm: We have asked you a question. Reply under Messages.
  delay: The appellant asks for the decision to be suspended until the appeal is decided (Public Administration Act, §[deferral]). Reply in a message.
  asked: The firm has asked a question and is waiting for an answer.
  read: Read and reply
  settle: No reply needed
  sent: Your question has been sent. We will answer here.
timeline:
  take_back_proposal: Proposal withdrawn
  settle_question: Question resolved
  message: New message
  note: New internal note
  save_form: The draft was edited
  prepare_letter: Draft of a deficiency letter saved
withdraw_news:
  title: Unpublish news article
  words: Only editors will be able to read it. The text is kept as a draft.
  submit: Yes, unpublish
may_not_apply: Do you need to submit applications and notices? Ask your firm's user administrator for the Applicant role.
action:
  take_back_proposal: Withdraw proposal

next:
  yours:
    accept_notice: If everything is in order, take note of it. Otherwise ask for what is missing.
    approve_documentation: The documentation is in. Check it, then approve it or send it back.
    assign: Take the case to begin.
    propose_decision: 'Assess the case: ask for information or propose a decision.'
    answer_statement: 'Assess the case: ask for information or give the statement.'
    accept_supplement: The firm has answered. Read the answers and accept them, or ask again.
    decide: 'The proposal awaits you: make the decision, or send it back.'
decision:
  anyway: Propose the decision anyway
  news_since: The firm has sent something new since the proposal was written.
  see_messages: See the messages
  returned: '{name} sent the proposal back'
take_over:
  title: Take over the case from {name}
  words: "{name} is handling the case now, and is told when you take it over."
  submit: Yes, take over the case
refusal:
  HandledByAnother: Somebody else is handling the case now.
note:
  write: Write an internal note
  save: Save note
dialogue:
  send_to_firm: Send to the firm
question:
  open: Unanswered question
  for_firm: We have asked you something. Answer under Messages.
  leave: Go on without answering the question
  asked: The firm has asked a question, and awaits an answer.
  read: Read and answer
  settle: Needs no answer
  sent: Your question has been sent. We will answer here.
timeline:
  take_back_proposal: The proposal was taken back
  settle_question: Question settled
withdraw_news:
  title: Take the post down
  words: Only editors can read it after that. The text stays as a draft.
  submit: Yes, take it down
may_not_apply: Do you need to submit applications and notices? Ask your firm's user administrator for the role Applicant.
start:
  invited: invitation to a case
  invitations: invitations to cases
  shared: waiting for you in others' cases
action:
  take_back_proposal: Take the proposal back

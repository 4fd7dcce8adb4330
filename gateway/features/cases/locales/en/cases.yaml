cases:
  title: Cases
  new: New case
  search: Search the cases
  views: Views
  view:
    alle: All
    hos-dere: Waiting for you
    hos-oss: With the utility
    kladder: Drafts
    avgjort: Decided
    avsluttet: Closed
  none:
    alle: You have no cases yet.
    hos-dere: Nothing is waiting for you.
    hos-oss: No cases are being handled.
    kladder: You have no drafts.
    avgjort: No cases are decided yet.
    avsluttet: No cases are closed.
    search: No cases match the search.
  changed: Changed {when}
  may_not_submit: The firm cannot submit now
  may_not_submit_words: You can write drafts.
  may_not_submit_why: See why
status:
  draft: Draft
  submitted: Submitted
  received: Received
  in_progress: In progress
  information_requested: Information requested
  supplemented: Supplemented
  awaiting_approval: Awaiting approval
  approved: Approved
  approved_with_conditions: Approved with conditions
  statement_given: Statement given
  refused: Refused
  dismissed: Dismissed
  appealed: Appealed
  under_construction: Under construction
  completion_reported: Completion reported
  documentation_returned: Documentation returned
  closed: Closed
  closed_unanswered: Closed unanswered
  withdrawn: Withdrawn
  lapsed: Lapsed
waiting_on:
  firm: We need your answer
  utility: We are handling the case
  nobody: The case has been dealt with
  short:
    firm: Your answer needed
    utility: With the utility
  staff:
    firm: The firm must answer
    utility: We must handle the case
    nobody: The case has been dealt with
next:
  contractor:
    draft: Fill it in and send it
    submitted: The case is submitted. We are registering it.
    received: We have received the case. A caseworker will take it soon.
    in_progress: The case is being handled. You need not do anything now.
    information_requested: We need more information. Answer the items below.
    supplemented: We have your answer and are looking at it.
    awaiting_approval: The case is assessed and awaits approval.
    approved: The case is approved. Make sure that you have the other permits you need before you start.
    approved_with_conditions: The case is approved with conditions. Read them before work starts.
    statement_given: The statement is given. You find the letter among the documents.
    refused: The case is refused. The reasons are in the decision.
    dismissed: The case is dismissed. The reasons are in the letter.
    appealed: The appeal is received and being handled.
    under_construction: Send a completion notice when the work is done.
    completion_reported: We are reviewing the completion notice.
    documentation_returned: The documentation must be corrected and sent again.
    closed: The case is closed.
    closed_unanswered: The case was closed because we got no answer.
    withdrawn: You have withdrawn the case.
    lapsed: The permit has lapsed.
  operator:
    draft: The firm is writing the case.
    submitted: The case is submitted and being registered.
    received: The case awaits a caseworker.
    in_progress: The case is being handled.
    information_requested: The firm is to answer the deficiency letter.
    supplemented: The firm has answered.
    awaiting_approval: The proposal waits for an approver.
    approved: The case is approved.
    approved_with_conditions: The case is approved with conditions.
    statement_given: The statement is given.
    refused: The case is refused.
    dismissed: The case is dismissed.
    appealed: Handle the appeal.
    under_construction: The firm is doing the work.
    completion_reported: Review the completion notice.
    documentation_returned: The firm is to correct the documentation.
    closed: The case is closed.
    closed_unanswered: The case was closed unanswered.
    withdrawn: The firm has withdrawn the case.
    lapsed: The permit has lapsed.
case:
  contact: Contact at the firm
  due: Due {day}
  overdue: Overdue.
  expected: Answer by {day}
  expected_long: You will have an answer by {day}.
  answer: Expected answer
  answer_by: Answer {day}.
  firm_answers_by: 'The firm''s deadline: {day}.'
  submitted: Submitted {day}
  firm: Firm
  properties: Property
  caseworker: Caseworker
  nobody_yet: Unassigned
  zone: Zone and contact
  sent_in: What was sent in
  changed: 'The case is updated: {status}'
  to_items: Answer the items
  moves: Actions
  withdraw: Withdraw the case
  withdraw_words: The case is closed. If you want it handled later you must send it in again.
  withdraw_reason: Why?
  withdraw_now: Yes, withdraw the case
timeline:
  title: Progress
  create: Draft created
  submit: Submitted
  receive: Received
  assign: A caseworker has taken the case
  request_information: Deficiency letter sent
  reject_document: An attachment could not be used
  supplement: Answer to the deficiency letter
  accept_supplement: The answers are accepted
  propose_decision: Decision proposed
  decline_proposal: Proposal sent back
  decide: Decision made
  answer_statement: Statement given
  issue_letter: Letter put in the case
  withdraw: The case is withdrawn
action:
  submit: Submit
  withdraw: Withdraw
  supplement: Answer the deficiency letter
  assign: Take the case
  request_information: Send a deficiency letter
  accept_supplement: Accept the answers
  propose_decision: Propose a decision
  decline_proposal: Send the proposal back
  decide: Decide
  answer_statement: Give the statement
reason:
  role_missing: You do not have the role.
  firm_not_approved: The firm must be approved.
  profession_not_allowed: The case type is for other professions.
  qualification_missing: The case type asks for a qualification the firm has not proven.
  type_not_open: The case type is not open.
  intake_frozen: Submission is closed because of planned downtime.
  form_incomplete: Something is missing in the form.
  own_proposal: Whoever proposed the decision may not make it.
  status: Not possible as the case stands.
  other: Not possible right now.
items:
  title: Deficiency letter {number}
  sent: Sent {day}
  number: Item {number}
  code:
    missing_document: Missing document
    replace_document: Replace a document
    correct_field: Correct a detail
    clarify: Clarify
    other: Other
  state:
    open: Waiting for an answer
    answered: Answered
    accepted: Accepted
    cancelled: Cancelled
  your_answer: Your answer
  firm_answer: Answer from the firm
  answer: Answer
  answer_help: Write an answer, attach a file, or both.
  send: Send answers
  send_help: Items without an answer stay open, and you can answer them later before the deadline.
  letter_help: The items are sent as one letter. The firm gets an SMS and an e-mail.
  mark_help: To show a place on a drawing, open it under “Documents” and press “Mark a deficiency”.
  heading: Item
  kind: What kind of lack?
  text: What is missing?
  add: Add an item
  remove: Remove the item
  due: Last day to answer
  due_help: Up to and including this day. The date suggested is the usual one for this case type.
  severity: How much is missing?
severity_of:
  minor: Minor lack
  minor_help: The time limit is paused
  major: Major lack
  major_help: The time limit begins anew when the answer comes
decision:
  conditions_when: One condition a line. The firm must document each of them. Needed when the outcome is approved with conditions.
  undocumented: Conditions that need no documentation
  undocumented_help: 'What you do yourselves, or what only has to be followed. For example: The utility shuts off the water.'
  outcome: Outcome
  conditions: Conditions
  assumptions: Assumptions
  conditions_help: One condition on each line.
  text: Reasons
  text_help: The text goes into the decision letter.
  statement: Statement
  statement_help: The text goes into the letter to the firm.
  decide_help: The proposal is filled in. You can change it before deciding. The firm gets the letter at once.
  decline_reason: Why is it sent back?
  proposed: 'Proposal: {outcome}'
  by: Decided by {name} on {day}
  appeal: 'Appeal: {day}'
outcome:
  approved: Approved
  approved_with_conditions: Approved with conditions
  refused: Refused
  dismissed: Dismissed
  statement: Statement
documents:
  title: Documents
  none: No documents yet.
  away: The documents are not available right now.
  incoming: Incoming
  outgoing: Outgoing
  number: Doc. {number}
  letter:
    receipt: Receipt
    deficiency: Deficiency letter
    decision: Decision
    statement: Statement
file:
  same: This is the same file as {name}. Remove one of them unless you meant to add it twice.
  most: At most {most} files.
  full: 'Not added: there is room for {most} files here. Remove another one, or add this one under another point.'
  not_removed: The file was not removed. Try again.
  unnamed: File
  choose: Choose files
  drop: Take a photo, or drag files here
  send: Upload
  sending: Uploading …
  quarantined: Received, being checked
  waits: 'Waiting to be checked, cannot be opened yet. Arrived {when}.'
  accepted: Checked and accepted
  rejected: Rejected.
  failed: The upload stopped. Choose the file again.
  remove: Remove the file
  reason:
    checksum: The content did not arrive whole. Upload again.
    size: The size does not match. Upload again.
    type_not_allowed: This file type cannot be used here.
    type_mismatch: The content is not a {ending}.
    unreadable: The file cannot be read.
    encrypted: The file, or something attached inside it, is protected by a password. Remove the password.
    too_large_image: The image has too many pixels.
    too_complex: The file takes too much work to check. Save it again in a common program, or split it.
    nested: There are files inside the file that cannot be checked. Upload them one by one.
    has_programs: The file holds macros or other programs. Save it without them, or as a PDF.
    infected: There is a virus in the file. Check the computer it came from.
    other: The file cannot be used.
property:
  elsewhere: '{utility} serves no area in municipality {number}. Check the number. If it is right, just go on.'
  heading: Property
  kommunenr: Municipality no.
  gnr: Gnr.
  bnr: Bnr.
  fnr: Lease no.
  snr: Section no.
  address: Address
  add: Add a property
  remove: Remove the property
  line: gnr. {gnr} bnr. {bnr}
wizard:
  steps: Steps
  step_of: Step {at} of {of}
  all_steps: Show all steps
  complete: Complete
  incomplete: Not complete
  summary: Summary
  summary_lead: Review what you send to {utility}. Everything can be changed until you submit.
  next: Save and continue
  to_summary: To the summary
  before: Previous step
  later: Continue later
  manual: Manual for this case type
  saves_itself: Everything is saved as you go
  saving: Saving …
  saved: Saved at {time}
  saved_but: Saved at {time}. Some fields need correcting.
  not_saved: Not saved. We will try again.
  go_on_anyway: Go on and fill this in later
  missing:
    one: One thing is missing before you can submit
    other: '{count} things are missing before you can submit'
  change: Change
  nothing_here: Not filled in.
  declare: By submitting, {firm} confirms that the information is correct.
  submit: Submit
receipt:
  title: The case is submitted
  number: Case number
  at: Received {when}
  next: What happens now?
  mail: The receipt is e-mailed and stands as a PDF in the case.
  inspected: We check that the attachments can be opened and are of the right type. If one is rejected, you are told.
  expected: You will have an answer by {day}.
  handled: A caseworker at {utility} takes the case.
  told: If we need more from you, you get an SMS and an e-mail.
  to_case: Go to the case
  pdf: Download the receipt (PDF)
  pdf_soon: The PDF receipt is being made and will soon be in the case.

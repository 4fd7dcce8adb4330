cases:
  total:
    one: 1 case
    other: '{count} cases'
  more_than: More than {count} cases
  next_step: Next step
  title: Cases
  new: New case
  search: Search cases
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
    hos-oss: No cases are in progress.
    kladder: You have no drafts.
    avgjort: No cases have been decided yet.
    avsluttet: No closed cases.
    search: No cases match your search.
  changed: Changed {when}
  may_not_submit: The firm cannot submit cases at the moment
  may_not_submit_words: You can write drafts.
  may_not_submit_why: See the status
  awaits_approval: The firm is awaiting approval
status:
  draft: Draft
  submitted: Submitted
  received: Received
  in_progress: In progress
  information_requested: Information requested
  supplemented: Reply submitted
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
  closed_unanswered: Closed without reply
  withdrawn: Withdrawn
  lapsed: Lapsed
waiting_on:
  firm: We need your reply
  utility: We are processing the case
  nobody: Processing is complete
  short:
    firm: Reply needed
    utility: With the utility
  staff:
    firm: The applicant must reply
    utility: We must process the case
    nobody: Processing is complete
next:
  contractor:
    draft: Fill in and submit
    submitted: The case has been submitted. We are registering it.
    received: We have received the case. A caseworker will be assigned soon.
    in_progress: We are processing the case, and will notify you when something happens.
    information_requested: We need more information. Reply to the items below.
    supplemented: We have received your reply and are reviewing it.
    awaiting_approval: The case has been assessed and is awaiting approval.
    approved: The case is approved. Make sure that you have the other permits you need before you start.
    approved_with_conditions: The case is approved with conditions. Read them before work starts.
    statement_given: The statement has been issued. The letter is under Documents.
    refused: The case has been refused. The reasons are in the decision.
    dismissed: The case has been dismissed. The reasons are in the letter.
    appealed: We have received the appeal and are processing it.
    under_construction: Submit a completion notice when the work is done.
    completion_reported: We are reviewing the completion notice.
    documentation_returned: Correct the documentation and submit it again.
    closed: The case is closed.
    closed_unanswered: The case was closed because we did not receive a reply.
    withdrawn: You have withdrawn the case.
    lapsed: The permit has lapsed.
  operator:
    draft: The firm is working on the draft.
    submitted: The case has been submitted and is being registered.
    received: The case is waiting for a caseworker.
    in_progress: The case is being processed.
    information_requested: The applicant must reply to the deficiency letter.
    supplemented: The applicant has replied.
    awaiting_approval: The proposal is waiting for an approver.
    approved: The case is approved.
    approved_with_conditions: The case is approved with conditions.
    statement_given: The statement has been issued.
    refused: The case has been refused.
    dismissed: The case has been dismissed.
    appealed: Handle the appeal.
    under_construction: The work is in progress.
    completion_reported: Review the completion notice.
    documentation_returned: The applicant must correct the documentation.
    closed: The case is closed.
    closed_unanswered: The case was closed without a reply.
    withdrawn: The case has been withdrawn.
    lapsed: The permit has lapsed.
case:
  contact: Contact at the firm
  due: Due {day}
  overdue: Overdue.
  expected: We will respond by {day}
  expected_late: We are late. You should have had a response by {day}.
  expected_long: We expect to respond by {day}.
  answer: Expected response
  answer_by: "Reply deadline: {day}."
  was_due: The deadline was {day}.
  firm_answers_by: "The applicant's deadline: {day}."
  submitted: Submitted {day}
  firm: Firm
  properties: Property
  caseworker: Caseworker
  addressee: Owner
  nobody_yet: Unassigned
  zone: Zone and contact
  sent_in: Submitted information
  changed: "Case updated: {status}"
  to_items: Reply to the items
  moves: Actions
  withdraw: Withdraw the case
  withdraw_words: The case will be closed. If you want it processed later, you must submit it again. If we have begun to handle the case, any fee must still be paid.
  withdraw_reason: Reason
  withdraw_now: Yes, withdraw the case
  expected_check: "We expect to have checked the documentation by {day}."
timeline:
  title: Progress
  create: Draft created
  submit: Submitted
  receive: Received
  assign: Caseworker assigned
  request_information: Deficiency letter sent
  reject_document: An attachment could not be used
  supplement: Reply to the deficiency letter
  accept_supplement: Replies accepted
  propose_decision: Decision proposed
  decline_proposal: Proposal sent back
  decide: Decision made
  answer_statement: Statement issued
  issue_letter: Letter added to the case
  withdraw: Case withdrawn
action:
  submit: Submit
  withdraw: Withdraw
  supplement: Reply to the deficiency letter
  assign: Assign to me
  request_information: Send a deficiency letter
  accept_supplement: Accept replies
  propose_decision: Propose a decision
  decline_proposal: Send the proposal back
  decide: Make decision
  answer_statement: Issue statement
reason:
  role_missing: You do not have the required role.
  firm_not_approved: The firm must be approved.
  profession_not_allowed: This case type is for other trades.
  qualification_missing: This case type requires a qualification that the firm has not provided proof of.
  type_not_open: The case type is not open.
  intake_frozen: Submissions are closed because of a planned freeze.
  form_incomplete: The form is incomplete.
  own_proposal: The person who proposed the decision cannot approve it.
  status: Not possible in the case's current status.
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
    open: Awaiting reply
    answered: Answered
    accepted: Accepted
    cancelled: Cancelled
  your_answer: Your reply
  firm_answer: Reply from the applicant
  answer: Reply
  answer_help: Write a reply, attach a file, or both.
  send: Submit replies
  send_help: Items without a reply stay open. You can reply to them later, up to the deadline.
  letter_help: The items are sent as one letter. The applicant is notified.
  mark_help: To point to something on a drawing, open it under “Documents” and select “Mark a deficiency”.
  heading: Item
  kind: Type of deficiency
  text: What is missing?
  add: Add an item
  remove: Remove item
  due: Reply deadline
  due_help: Includes this day. The suggested date is based on the case type.
  severity: How serious is the deficiency?
severity_of:
  minor: Minor deficiency
  minor_help: The processing time is paused
  major: Major deficiency
  major_help: The processing time restarts when the reply arrives
decision:
  given_by: Statement given by {name} on {day}
  conditions_when: One condition per line. The applicant must document each one. Required when the outcome is “Approved with conditions”.
  undocumented: Conditions that need no documentation
  undocumented_help: "Things the utility does itself, or that the firm only has to comply with. For example: The utility shuts off the water."
  outcome: Outcome
  conditions: Conditions
  assumptions: Assumptions
  conditions_help: One condition per line.
  text: Reasons
  text_help: The text goes into the decision letter.
  statement: Statement
  statement_help: The text goes into the letter to the applicant.
  decide_help: The proposal is filled in. You can change it before you decide. The letter is issued at once.
  decline_reason: Why are you sending it back?
  proposed: 'Proposal: {outcome}'
  by: Decided by {name} on {day}
  appeal: "Appeal deadline: {day}"
  appeal_ended: The appeal period ended on {day}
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
  most: Up to {most} files.
  full: "Not added: the limit here is {most} files. Remove another file, or add this one under a different item."
  not_removed: The file was not removed. Try again.
  unnamed: File
  choose: Choose files
  drop: Take a photo, or drag files here
  send: Upload
  sending: Uploading …
  quarantined: Received, being checked
  waits: Waiting to be checked and cannot be opened yet. Received {when}.
  accepted: Uploaded
  rejected: Rejected.
  failed: The upload stopped. Choose the file again.
  remove: Remove file
  reason:
    checksum: The upload was incomplete. Upload the file again.
    size: The file size does not match. Upload the file again.
    type_not_allowed: This file type cannot be used here.
    type_mismatch: This is not a {ending} file. If it opens, you can save it again as {ending}.
    unreadable: The file cannot be read. Open it, save it again, and upload the new copy.
    encrypted: The file, or something attached inside it, is protected by a password. Remove the password.
    too_large_image: The image has too many pixels.
    too_complex: The file is too complex to check. Save it again using a standard program, or split it up.
    nested: The file contains other files that cannot be checked. Upload them separately.
    has_programs: The file contains macros or other programs. Save it without them, or as a PDF.
    infected: The file contains a virus. Check the computer it came from.
    other: The file cannot be used.
property:
  heading: Property
  kommunenr: Municipality no.
  gnr: Gnr.
  bnr: Bnr.
  fnr: Lease no.
  snr: Section no.
  add: Add a property
  remove: Remove property
  line: gnr. {gnr} bnr. {bnr}
wizard:
  other_forms: "These have their own form:"
  steps: Steps
  step_of: Step {at} of {of}
  all_steps: Show all steps
  complete: Complete
  incomplete: Incomplete
  summary: Summary
  summary_lead: Check what you are submitting to {utility}. You can change anything until you submit.
  next: Save and continue
  to_summary: Go to summary
  before: Previous step
  later: Continue later
  manual: Guidance for this case type
  saves_itself: Everything is saved as you go
  saving: Saving …
  saved: Saved at {time}
  saved_but: Saved at {time}. Some fields need correcting.
  not_saved: Not saved. We will try again.
  go_on_anyway: Continue and fill this in later
  missing:
    one: One thing is missing before you can submit
    other: '{count} things are missing before you can submit'
  change: Change
  nothing_here: Not filled in.
  declare: By submitting, {firm} confirms that the information is correct.
  submit: Submit
receipt:
  title: Case submitted
  number: Case number
  at: Received {when}
  next: What happens next
  mail: We will email you the receipt. It is also saved as a PDF on the case.
  inspected: We check that the attachments can be opened and are the right file type. We will notify you if any are rejected.
  expected: We expect to respond by {day}.
  handled: A caseworker at {utility} will process the case.
  told: If we need more from you, we will notify you.
  to_case: Go to the case
  pdf: Download the receipt (PDF)
  pdf_soon: The PDF receipt is being generated and will appear on the case shortly.
  another: "Next: {title}"

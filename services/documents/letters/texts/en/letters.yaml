common:
  number: Case number
  date: Date
  type: Case type
  client: On behalf of
  place: Property
  title: Project
  reference: "Your ref."
  firms_reference: "Firm's ref."
  handled_by: Caseworker
  copy: Copy
  orgnr: "Org. no. {orgnr}"
  attention: "Attn. {name}"
  page: Page
  of: of
  greeting: Yours sincerely
  unsigned: This letter has been approved electronically and does not need a signature.
  questions: Questions about the case
  not_sent: Preview, not sent
  quote: "Please quote case number {number}."
receipt:
  filename: Receipt
  title: Receipt for your case
  received: "We received the case on {received}. It is registered with case number {number}."
  expected: We expect to reply by {day}. If anything is missing we will let you know, and any time spent waiting for your reply will be added.
  wait: This receipt is not a permit. Wait until you have received our response.
  may_start: You may start the work without waiting for our response. Work on the public network can only be ordered once we have responded.
  work_done: The case concerns work that has already been done. This receipt is not an approval of the work.
  not_permission: This receipt is not a permit. You must not start work until you have received our response.
  next_heading: What happens next
  next: Your case will be assigned to a caseworker. We will send you updates. You can track the case and submit more documents in the contractor portal at any time.
  next_zone: Your case will go to {zone}, which is responsible for the area. We will send you updates. You can track the case and submit more documents in the contractor portal at any time.
  summary_heading: What you submitted
  field: Field
  value: Answer
deficiency:
  filename: Deficiency letter
  title: We need more information to process your case
  intro.one: We have reviewed your case. Before we can continue, we need your reply to the item below.
  intro.other: We have reviewed your case. Before we can continue, we need your reply to the items below.
  due: Please reply {deadline}
  minor: The processing time is paused until we receive your reply.
  major: The missing information is essential, so the processing time will not start until we have received all of it.
  items_heading: What is missing
  number: No.
  what: What we need
  about: "About: {what}"
  file: "{name} (document {number} in the case)"
  marked: This is marked on page {page} of the document. Open the item in the contractor portal to see it.
  enclosures_heading: Enclosures
  added_files: We have added enclosures to the deficiency letter. This letter lists everything we still need.
  added_items: "We have added to the deficiency letter (no. {numbers}). This letter lists everything we still need."
  how_heading: How to reply
  how: Open the case in the contractor portal and answer each item with a file or an explanation, preferably all at once. If you need more time, let us know before the deadline.
  silence: If you do not reply by the deadline, we may close the case without a decision. You would then have to submit it again.
  code:
    missing_document: Missing document
    replace_document: Document to be replaced
    correct_field: Information to be corrected
    clarify: Clarification needed
    fee: Fee
    other: Other
interim:
  filename: "Interim answer"
  title: "Interim answer"
  why: We received the case on {received}. We have not finished processing it (Public Administration Act, §[interim_answer]).
  appeal: We received the appeal on {received}. We have not finished processing it (Public Administration Act, §[interim_answer]).
  expected: We will reply by {day}.
  open: We will process your case as soon as we can and let you know when it has been decided.
  nothing: You do not need to do anything now. We will contact you if we need more information.
decision:
  filename: Decision
  title:
    approved: "Decision: the case is approved"
    approved_with_conditions: "Decision: the case is approved with conditions"
    refused: "Decision: the case is refused"
    dismissed: "Decision: the case is dismissed"
  outcome:
    approved: We have considered your case and approved it.
    approved_with_conditions: We have considered your case and approved it, subject to the conditions below.
    refused: We have considered your case and refused it.
    dismissed: We have dismissed your case. This means that we have not considered its merits.
  corrected_title: "{title} (corrected)"
  corrected: "This letter replaces the decision letter of {day}. Corrected: {what}"
  client: "The decision concerns {client}. {firm} handles the case on behalf of {client}."
  legal_basis_heading: Legal basis
  reasons_heading: Reasons
  conditions_heading: Conditions
  conditions_note: The conditions are part of the decision. If they are not met, the approval does not apply.
  appeal_heading: You may appeal against the decision
  appeal_limit: The time limit for an appeal is {weeks} weeks from the day you receive this letter (Public Administration Act, §[appeal_period]).
  appeal_until: "Deadline, counted from the date of this letter: {deadline}."
  appeal_stands: "The time limit for an appeal is the same as in the first letter: {deadline}."
  appeal_how: You must appeal in writing, through the contractor portal, by post or by e-mail. State which decision you are appealing against, what you want changed and why (Public Administration Act, §[appeal_form]).
  appeal_sent: It is enough to post the appeal by the deadline (Public Administration Act, §[timely_appeal]). If you appeal electronically, check that you get an acknowledgement of receipt.
  appeal_who: If we do not change the decision, we will forward your appeal to the appeal body for a decision.
  appeal_to: "If we do not change the decision, we will forward your appeal to the appeal body for a decision. Appeal body: {body}."
  appeal_rights: You have the right to see the case documents (Public Administration Act, §[party_access]). You may also ask for the decision not to be implemented until the appeal has been decided (§[deferral]). Contact us if you need guidance.
  work_heading: What is approved
  next_heading: What happens now?
  meaning:
    statement: This is a statement. It does not allow you to start work.
    registration: The approval covers what already exists. You do not report a start or a completion.
  drawings_heading: Drawings
  replaces: This decision takes the place of the decision of {day}, which no longer applies.
  held: The work is on hold because of case {cases}. Do not start or order work until we notify you.
  valid_until: The permit is valid up to and including {day}. If you need it for longer, you must apply again.
  documentation_now: 'You must deliver:'
  start_by: The work must start by {day}, or the approval lapses.
  documentation: "When the work is complete, you must deliver:"
  document_conditions: "Evidence of compliance with condition {numbers}"
  duty: "{duty}. Due by {day}."
  recurring_duty: "{duty}. Due by {day}, and then every {months} months."
  document_optional: "If applicable: {items}"
  fee: The fee for the case is NOK {amount}, including any VAT. It is charged only once for the case.
appeal:
  filename: Referral of appeal
  title: Appeal referred for decision
  recipient: The appeal body
  view_heading: Our assessment
  text_heading: The appeal
  received: "{firm} appealed on {day}."
  enclosed: The decision of {day} and the other case documents are enclosed.
acceptance:
  filename: Reply to notice
  title: Your notice has been accepted
  outcome: We have accepted your notice.
  work_heading: What you have notified
  after_work: The work has already been done. Deliver the documentation and report the work as complete, so that we can close the case.
  automatic_heading: The notice was processed automatically
  automatic: "The answers in the notice meet the rule “{rule}”, version {version}. No caseworker has assessed the notice."
  review: If anything is wrong, or you want a caseworker to look at the notice, write to us on the case in the portal.
  remark_heading: Remark
  next_heading: What happens next?
  next: If you need us to work on the public network, arrange it with us before you start. The case in the portal shows what to deliver when the work is complete.
  done: "You reported that the work was completed on {day}. The notice and any attachments count as its documentation, and the case is closed."
  duty: "Still to do: {duty}. Due by {day}."
statement:
  work_heading: What the statement concerns
  filename: Preliminary statement
  title: Preliminary statement
  intro: You have asked for a preliminary statement. This is our answer.
  text_heading: Statement
  conditions_heading: Assumptions
  conditions_note: This statement is only valid if these assumptions are correct.
  nature: The statement is for guidance. It is not a decision, cannot be appealed against, and does not replace an application or a plumber's notice.
closing:
  filename: Case closure
  title: Case closed because we received no reply
  outcome: "We have closed the case because the deficiency letter was not followed up."
  asked: We asked for information on {asked}, with a reply due {due}. We sent a reminder and a warning that the case might be closed, but have not received a full reply.
  reason_heading: "Reasons"
  next_heading: "What you can do"
  next: If you still want us to consider the work, submit a new application in the contractor portal. You can create one from the case page. Your answers will be copied, but you must upload the attachments again.
  nature: We have not considered the merits of the case.
completion:
  filename: Completion letter
  title: The work is reported as completed, and the case is closed
  closed: "We closed the case on {day}."
  reported: "{firm} has reported the work as completed. The recorded date of completion is {day}."
  automatic: The notice was processed automatically. No caseworker has reviewed it.
  items_heading: Documentation and conditions
  item: Item
  result: Our review
  review:
    approved: Approved
    waived: Not required
    received: Received, not reviewed
  inspection_failed: The trench failed our last inspection, and we have not inspected it again.
  duties_heading: Still to do
  duty: "{duty}. Due by {day}."
  nature: This letter confirms only what it states. The firm is responsible for carrying out the work correctly. The letter is not a certificate of completion under the Planning and Building Act.
  work_heading: The work, as described in the form
  duties_of: "{firm} is responsible for following this up."
  built_heading: What was built
  survey_differs: "The survey differs from the application. We have closed the case with these deviations:"
  remark: "{firm} states about the work:"
  changed_by: "Also approved, and takes precedence over the form: {name}"
  not_granted: "Not granted: {name}."
  applied_heading: What the application said
  deviation:
    column: "Deviation"
    dimension: "Diameter"
    material: "Material"
    route: "Route"
    connection: "Connection point"
    water: "water"
    foul: "foul water"
    storm: "stormwater"
    combined: "combined sewer"
    copper: "copper"
    ductile_iron: "ductile iron"
    grey_iron: "grey iron"
    concrete: "concrete"
    steel: "steel"
    other: "another material"
    surveyed: "Built with {values}."
    permitted: "The application said {values}."
    distance: "Up to {metres} m from where the application said."
    unspecified: "Differs from the application."
firm_decision:
  filename: "Decision about the firm"
  next: What happens next
  questions: Contact us if you have any questions. Our contact details are at the bottom of every page in the portal.
  appeal: You may appeal to us in writing within three weeks of receiving this letter (Public Administration Act, §[appeal_period]). State what you want changed and why. Unless we change the decision, we send the appeal to the appeal body. You have the right to see the case documents (§[party_access]), and may ask for the decision not to be implemented until the appeal has been decided (§[deferral]).
  title:
    approved: "The firm is approved"
    rejected: "The firm is not approved"
    suspended: The firm is suspended from submitting cases
    lifted: The suspension has been lifted
  outcome:
    approved: "{firm} is approved and can submit cases."
    rejected: "{firm} is not approved."
    suspended: "{firm} cannot currently submit cases."
    lifted: "{firm} can submit cases again."
  words:
    approved: Note
    rejected: "Reason"
    suspended: "Reason"
    lifted: Note
  then:
    approved: Log in to the portal and choose a case type to submit. Your firm's administrator can invite colleagues and add qualifications.
    rejected: You can register the firm again once you have resolved these issues. None of your drafts have been submitted.
    suspended: You can still log in, track your cases and write drafts. We will continue to process the cases we have already received.
    lifted: You can now submit your drafts.
contents:
  redacted_page: Redacted page, shown as an image
  title: Documents in case {number}
  number: "No."
  name: "Document"
  date: "Date"
  page: "Page"
  shielded: "RESTRICTED: {basis}"
  untitled: "Restricted document"
  omitted: omitted
  replaced: Replaced by a newer version
  apart: "separate file"
advance_notice:
  filename: Advance notice
  title: Advance notice of a repair order
  intro: "We are considering ordering a repair on the property. The case concerns:"
  due: "Deadline for comments: {day}"
  how: Write to us if you have comments. If the fault is repaired now, ask the plumber to report it to us with case number {number}.
  nature: This is a notice under §[advance_notice] of the Public Administration Act, not a decision.
repair_order:
  filename: Repair order
  title: "Decision: repair order"
  due: The work must be complete by {day}.
  how: Give case number {number} to your plumber. We close the case when we have accepted the plumber's notice that the work is done.

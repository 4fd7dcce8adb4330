wording:
  letters: Letters we send
  letters_lead: Change the wording of decisions and other letters. The list includes those of modules and case types that are off.
  to_messages: Change the wording of messages
  reworded_in: Reworded in {languages}
  edit: Edit the text in {language}
  fixed: The text cannot be changed, because the message concerns security or on-call duty.
  title: 'Wording: {name}'
  lead: Each language has its own text. What has already been sent does not change.
  languages: Language of the text
  saved: The wording is saved and applies from now on.
  ignored: The text you saved is no longer valid, so the default is sent. The old text is under Versions.
  statutory: The law requires this information. You can reword it, but not remove it.
  placeholders: Placeholders
  insert: Insert
  required: Required
  default: Default text
  save: Save the wording
  show_preview: Preview
  preview: Preview
  fictional: With fictional details.
  unsaved: Not saved yet. With fictional details.
  no_preview: Correct the errors to see the text.
  length: '{length} characters.'
  costly: 'These characters make an SMS hold 70 characters instead of 160: {characters}'
  versions: Versions
  version: Version {number}
  in_use: In use
  show_version: Show the texts of version {number}
  restore: Restore version {number}
  restore_default: Restore the default text
  no_versions: You use the default text.
  role:
    sms: SMS
    subject: E-mail subject
    body: E-mail text
    action: E-mail button
    title: Title
    heading: Heading
    paragraph: Paragraph
  letter:
    receipt: Receipt
    deficiency: Deficiency letter
    interim: Interim answer
    decision: Decision
    acceptance: Answer to a notice
    statement: Preliminary statement
    closing: Closing without an answer
    appeal: Forwarding of an appeal
    firm_decision: Decision about a firm
    completion: Completion letter
  placeholder:
    absent: The absent colleague
    address: The new e-mail address
    advice: Advice to the public
    answer: The firm's answer
    appeal: Sentence about the appeal deadline
    asked: The day we asked for information
    before: Previous time
    blocks: What is closed
    body: Appeal body
    by: Who did it
    case: The case concerned
    certificate: Certificate number
    client: Client
    closes: The day the case may be closed
    completeness: Sentence about what was answered
    completion_letter: Sentence with a link to the completion letter
    count: Count
    day: Date
    details: What has changed
    cases: The cases concerned
    deadline: Deadline
    due: Reply deadline
    duties: Remaining tasks
    duty: The task
    months: Number of months
    ends: End time
    expected: Sentence about when we will answer
    filename: File name
    firm: Firm
    former: Previous firm
    pending: What is pending in the case
    gone: The merged firm
    gone_orgnr: Organisation number of the merged firm
    items: The list of items
    kind: Kind of work
    late: Remark about a late appeal
    lead: Introduction
    left: Sentence about what remains
    left_out: What was left out
    link: Link to the portal
    missing: What is missing
    name: The firm that wants to take over
    note: Remark
    now: Sentence about what happens now
    number: Case number
    numbers: Numbers of the new items
    order: Order number
    orgnr: Organisation number
    outcome: Outcome
    parts: The parts concerned
    plan: The earlier time, when the water is turned on, and whether the firm must notify
    place: Address or place
    professions: Trades
    question: The question
    reason: Reason
    received: When we received the case
    rule: Name of the rule
    said: The firm's or our explanation
    senders: Who may submit
    settled: Outcome of the request
    starts: Start time
    step: What was done with the appeal
    time_limit: The deadline concerned
    title: Title
    type: Case type
    unit: Unit
    until: Valid until
    utility: Name of the utility
    version: Version of the rule
    wanted: Requested name
    weeks: Appeal period in weeks
    what: What it concerns
    when: Time
    why: Cause
    window: Agreed time
    zone: Zone
    amount: amount in kroner
    section: section
refusal:
  WordingNotFound: The text does not exist, or cannot be changed.
field:
  wording_not_editable: This text cannot be changed.
  wording_empty: Enter a text. The field cannot be empty.
  wording_statutory: The law requires the decision to state this. Write a full sentence.
  wording_citation: Retain the reference to the Public Administration Act, section {sections}.
  wording_brace: Braces may only enclose a placeholder, written exactly as in the list below the field.
  wording_unknown_placeholder: '{names} cannot be used here. Choose a placeholder from the list below the field, or remove it.'
  wording_missing_placeholder: The text must contain {names}, or the recipient will miss something important. Insert it from the list below the field.
  wording_link_joined: Put a space before and after the link, or it will not work.
trail:
  did:
    wording_saved: Wording changed
    wording_restored: Wording restored

journal:
  redacted: Redacted
  opened: Opened by the firm {when}
  unopened: Not opened by the firm
  reminded: Not opened, second notice {when}
  redact: Show a redacted version instead
  redact_words: Firms see the redacted file in place of the restricted document, with the same document number. A new version replaces the previous one. If the restriction is lifted, they see the original document.
  redact_title: Title of the redacted version
  redact_title_help: Its recipient may see the file name too.
  shown_instead: 'The firms see instead:'
  text_left: View the text that remains in the file
  add: Add a document
  put: Add to case
  cancel: Cancel
  open: About the document
  about: About the document
  number: Document number
  what: Document type
  type:
    I: Incoming
    U: Outgoing
    N: Internal, to be followed up
    X: Internal
  type_help:
    I: Came on paper or by email. Any firm on the case can see it once the file has been checked.
    U: A firm can see it once the file has been checked, and gets an email. To a private person it must be posted.
    N: Only visible to staff. It stays marked for follow-up until someone has dealt with it.
    X: Only visible to staff.
  title: Title
  title_help: Describe the document so that anyone reading the journal understands what it is.
  dated_on: Document date
  file: File
  file_help: Checked in the same way as the firms' files.
  by: Entered by
  download: Download
  follow_up: Follow-up
  waits: To be followed up
  followed_up: Followed up
  followed_up_by: Followed up by {name}, {when}
  settle: Mark as followed up
  shield: Restrict document
  scope: Who should it be hidden from?
  scope_of:
    party: Firms and the public
    public: Only the public
  scope_help:
    party: Firms on the case will not see the title or the file.
    public: Firms see the document as before, and do not see that it is restricted.
  public_correspondent: Show the sender or recipient publicly
  public_correspondent_yes: Yes, the name may appear in the public journal
  protects_more: Other names and contact details to hide
  protects_known: "The portal already hides: {names}."
  protects_help: One on each line, such as a surname on its own or a phone number. They are hidden throughout the case and in related cases.
  not_in_force: Not in force yet
  not_in_force_words: The restriction is saved, but is not in force yet. The document is blocked, but text and names may still be shown on the case page, in related cases and in e-mail. You will get an e-mail when it is in force.
  shielded_public: Not public
  kept_public: Hidden from the public
  applicant_only: For one firm only
  kept_others: Hidden from the public and from firms other than its sender or recipient
  redacted_copy: 'Redacted version:'
  letters: Documents that repeat its content or file name
  letters_help: Those you select are restricted too, until the restriction is lifted. The applicant keeps the decision, and letters and messages that only quote.
  shield_at_once: Restrict it immediately
  shielded: Restricted
  kept: Hidden from firms
  basis: Legal basis
  basis_help: Firms are parties to the case. Sections 18 and 19 of the Public Administration Act set out what can be withheld from them.
  basis_choose: Choose a legal basis
  basis_none: Not restricted
  reason: Reason
  reason_help: Shown to staff and recorded in the audit log.
  ends_on: Last day of restriction
  ends_on_help: Without a date, the restriction applies until someone lifts it.
  no_end: No end date
  public_title: Public title
  public_title_help: The title with restricted words removed, for the public journal and answers to access requests.
  change: Change restriction
  save: Save
  lift: Lift restriction
  lift_reason: Reason for lifting it
  lift_help: The document is no longer restricted for anyone. Nor are the letters that were restricted with it.
  gaps: Gaps in the numbering are documents the firm cannot access, or files that are still being checked.
  withheld_answers: The utility has restricted some of the answers, so they are not shown here.
timeline:
  publish_document: Document added to the case
documents:
  internal: Internal
refusal:
  TooMuchForOnePdf: The documents are too large for a single PDF. Download them as a ZIP.
  NotShielded: The document is not restricted.
  NothingToFollowUp: The document is not waiting to be followed up.
field:
  sent_to_firm: The firm has received the document, and can no longer open it if you hide it. Tick the box to hide it anyway.
  names_protected: "This names a protected person: “{text}”. The name is hidden from those it is restricted for, and documents with the name are restricted. The applicant can still read its decision."
  replaces_redacted: "This copy replaces “{title}”. What was blacked out there becomes visible, unless you have blacked it out here too."
  quotes_shielded: "This repeats restricted text: “{text}”. The recipient will be able to read it. For others, it is restricted like the original."
sent_message:
  shielding_in_force: Restriction now in force

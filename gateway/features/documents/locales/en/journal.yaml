journal:
  redacted: Redacted
  redact: Show a redacted edition instead
  redact_words: The firms see the redacted file where the shielded document would stand, with the same document number. A new edition takes the place of the one before. When the shielding is lifted, they see the document itself.
  redact_title: The title the firms see
  redact_title_help: They see the file name too.
  shown_instead: 'The firms see instead:'
  text_left: See which text is left in the file
  sure_yes: Yes, take it from the firm
  sure: Shield it all the same?
  firm_has_it: The firm has received this document. If you shield it, they can no longer open it.
  add: Add a document
  put: Put in the case
  cancel: Cancel
  open: About the document
  about: About the document
  number: Document number
  what: What kind of document?
  type:
    I: Incoming
    U: Outgoing
    N: Internal, to be followed up
    X: Internal
  type_help:
    I: Came on paper or by e-mail. The firm sees it once the file has been checked.
    U: The firm sees it when the file has been checked, and is told by e-mail.
    N: Staff alone see it. It waits until somebody has done what is needed.
    X: Staff alone see it.
  title: Title
  title_help: Say what the document is, so that a reader of the journal understands.
  dated_on: Date of the document
  file: File
  file_help: Checked in the same way as the firms' files.
  by: Entered by
  download: Download
  follow_up: Follow-up
  waits: To be followed up
  followed_up: Followed up
  followed_up_by: Followed up by {name}, {when}
  settle: Mark as followed up
  shield: Shield the document
  shield_lead: The firms on the case then see neither title nor file.
  letters: Letters that name the file
  letters_help: The letters you tick disappear for the firm too. They are shown again when the shielding is lifted.
  shield_at_once: Shield it from the firms at once
  shielded: Shielded
  kept: Shielded from the firms
  basis: Legal basis
  basis_help: Firms are parties to the case. What they may be refused follows from the Public Administration Act, sections 18 and 19.
  basis_choose: Choose a legal basis
  basis_none: Not shielded
  reason: Reason
  reason_help: Shown to staff and kept in the log.
  ends_on: Shielded until and including
  ends_on_help: Without a date it is shielded until somebody lifts it.
  no_end: No end date
  public_title: Public title
  public_title_help: The title without the shielded words, for the public journal. The firms do not see it.
  change: Change the shielding
  save: Save
  lift: Lift the shielding
  lift_reason: Why is it lifted?
  lift_help: The firms see the document at once, and the letters that were shielded with it.
  gaps: Numbers missing from the row are documents the firm has no access to, or files that are still being checked.
timeline:
  publish_document: Document put in the case
documents:
  internal: Internal
refusal:
  TooMuchForOnePdf: The documents do not fit into one PDF. Download them as a ZIP.
  NotShielded: The document is not shielded.
  NothingToFollowUp: The document is not waiting to be followed up.
field:
  sent_to_firm: The firm has received the document. Tick that it is to be shielded all the same.

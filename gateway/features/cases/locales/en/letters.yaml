letters:
  preview: Preview the letter
items:
  see_mark: See the place on the drawing
  unmark: Remove the mark
  code:
    fee: Fee
  reason:
    missing: Missing
    incomplete: Incomplete
    illegible: Illegible
    outdated: Outdated
    contradicts: Contradicts the rest
    not_to_norm: Not to norm or requirement
    not_signed: Not signed
    wrong_property: Wrong property
    other: Other
  why: Why?
  target: Concerns
  target_none: The case as a whole
  target_files: Files sent in
  waive: What do you no longer need?
  waive_help: When no item is left, the case goes on. The firm is told by e-mail.
  new_due_help: Up to and including this day. The firm is told by e-mail.
  prepare: Save as draft
  begun: '{letter} – draft saved {when}'
  prepared: Draft of a deficiency letter, last changed {when} by {name}. The firm does not see it before it is sent.
  about: 'Concerns: {what}'
  unanswered: Not answered
  value_answered: 'Answer: {value}'
  value_help: 'Now: {value}'
refusal:
  UnknownTarget: An item concerns a field or a file that the case does not have.
  NothingPrepared: No deficiency letter has been written to send.
field:
  odd_time: The time is at night, on a day off or more than two months ahead. Correct it, or tick that it is right.
  item_not_open: Choose items that still wait for an answer.
  unknown_target: Choose a field or a file of the case.
versions:
  title: Versions of what was sent in
  link: See what has changed
  first: Sent in
  number: Version {number}
  answers: Answer to deficiency letter {letter}
  points: Item {numbers}
  free: Sent of its own accord
  by: '{when} by {name}'
  field: Field
  before: Before
  after: Now
  nothing: Not answered
  unchanged: No field or file changed in this version.
  added: New file
  removed: Replaced or removed
  beside: Beside the form
  files: Files
  changes: Changed fields
unanswered:
  title: Unanswered deficiency letters
  lead: Deficiency letters whose time is over. A case may be closed once the firm has been told and the time of the notice has passed.
  none: No deficiency letter is overdue.
  due: Due {day}
  told: Told {day}
  closes: May be closed after {day}
  not_told: Not told yet
  points:
    one: 1 item unanswered
    other: '{count} items unanswered'
  choose: Choose {number}
  preview: See what would happen
  preview_title: This happens if you close
  close:
    one: Close 1 case
    other: Close {count} cases
  reason: Reasons
  reason_help: Stand in the letter to each firm.
  outcome:
    closed: Closed
    would_close: Will be closed
    already_closed: Is closed already
    refused: Cannot be closed
  done: Result
  back: Back to the list
  leader: An approver can close several at once.
counts:
  title: Deficiency statistics
  lead: Items of deficiency letters per case type and form step. Cancelled items are left out.
  since: From and with
  until: Up to and with
  show: Show
  training: This utility is for training. Nothing is counted here.
  none: No deficiency letter was sent in the period.
  asked: We asked for more in {asked} of {received} cases.
  type: Case type
  step: Step
  code: What
  reason: Why
  items: Items
  cases: Cases
  no_step: The whole case
action:
  waive_items: Waive items
  withdraw_letter: Withdraw the letter
  set_answer_date: Change the date to answer
timeline:
  waive_items: Items of the letter are no longer needed
  withdraw_letter: The deficiency letter is withdrawn
  set_answer_date: New date to answer the letter
trail:
  did:
    proposal_taken_back: Proposed decision taken back
    items_waived: Items of a deficiency letter waived
    answer_date_set: Date to answer a deficiency letter changed
sent_later:
  title: Sent in later
  case: '{kind}, case {number}'
  about: About case {number}

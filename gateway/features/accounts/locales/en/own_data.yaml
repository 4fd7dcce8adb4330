refusal:
  UnreadableFile: The file cannot be imported.
refusal_detail:
  UnreadableFile: Save the table as an Excel workbook (.xlsx) or as CSV, and try again.
field:
  firm_unknown: This firm is not registered here. Approve or import it first.
  user_removed: The person was removed from the firm earlier. The firm can invite them again.
  row_inactive: The row is not marked as active, so it is not imported.
  last_administrator: The firm would lose its last administrator.
  repeated: An earlier row in the file has the same.
frame:
  choose_firm: Who are you acting for?
  switch: Switch
users:
  administer: Manage users
  search_people: Search by name or email
  done: The change has been saved.
import:
  title: Import users
  lead: Import users from another system. They choose a password and register a mobile number when they next log in.
  file_title: Choose a file
  how: One row per person and firm. Separate roles with +. The columns can be in any order.
  file: Excel or CSV file
  try: Preview
  run: Run import
  report: Report
  dry: This is a preview. Nothing has been saved yet.
  done: The import is complete.
  line: Row
  becomes: Result
  one_sheet: Only the sheet "{sheet}" was read. Import each of the others separately.
  why: Note
  outcome:
    new: New user
    added: Existing user added to another firm
    changed: Roles changed
    unchanged: No change
    refused: Rejected
  column:
    status: Status
    email: Email
    name: Name
    orgnr: Org. no.
    roles: Roles
    language: Language
trail:
  title: Audit log
  lead: Who has done what in the portal, and who has tried to log in. Viewing this log is also logged.
  person: Person
  stream: Changes or views
  streams:
    all: Both
    changes: Changes
    tries: Views and failed attempts
  since: From
  until: To
  kind:
    person: Person
    firm: Firm
    utility: Utility
    invitation: Invitation
    address: Address
  none: Nothing to show.
own_data:
  title: Privacy
  export: Download your personal data
  export_words: "You get one file with all the data the portal holds about you: your profile, access, logins and audit log, as well as"
  kept:
    cases: "Cases: messages you wrote and read, what you submitted and saved, and your views."
    documents: "Documents: the files you submitted and opened. The files themselves are stored with the cases."
    notify: "Messages: what was sent to you, with the address used."
    seminars: Seminar sign-ups and your feedback.
  download: Download
  only_here: The file covers {utility} and this portal. If you have access at other utilities or in the other portal, download your data there too.
  missing: Some data is unavailable
  missing_words: These services are not responding. Try again shortly, or download what is available. The file lists what is missing.
  again: Try again
  anyway: Download without them
  part:
    cases: Cases
    documents: Documents
    notify: Messages
  erase: Delete your account
  erase_words: You will be logged out everywhere, and your name, email address, mobile number and password will be deleted. Your name remains in submitted cases and documents. This cannot be undone.
  sure: I understand that my account will be permanently deleted
  tick: Tick the box to confirm that your account will be permanently deleted.
  erase_yes: Delete my account
  erased: Your account has been deleted
  erased_words: Thank you for using the portal. You will need a new invitation to use it again.
  leave: Leave {firm}
  leave_words: You will lose access to the firm's cases and be logged out everywhere. You keep your account.
  leave_yes: Leave the firm

refusal:
  UnreadableFile: The file cannot be imported.
refusal_detail:
  UnreadableFile: Save the table as an Excel workbook (.xlsx) or as CSV, and try again.
field:
  firm_unknown: The firm is not known here. Approve or import the firm first.
  last_administrator: The firm would lose its last administrator.
  repeated: The same person and firm stand further up in the file.
frame:
  choose_firm: On whose behalf do you act?
  switch: Switch
users:
  administer: Administer the users
  search_people: Search by name or e-mail
  done: The change has been saved.
import:
  title: Import users
  lead: Bring in users from another system. They choose a password and register a mobile themselves at their next login.
  file_title: Choose a file
  how: One row per person and firm. Separate several roles with +. The columns may come in any order.
  file: Excel or CSV file
  try: Try without saving
  run: Carry out the import
  report: Report
  dry: This is a trial. Nothing has been saved yet.
  done: The import has been carried out.
  line: Line
  becomes: Result
  why: Note
  outcome:
    new: New user
    added: Known user added to another firm
    changed: Changed roles
    unchanged: No change
    refused: Refused
  column:
    email: E-mail
    name: Name
    orgnr: Org. no.
    roles: Roles
    language: Language
trail:
  title: Audit trail
  lead: Who has done what in the portal, and who has tried. Looking here is logged too.
  person: Person
  stream: Changes or reads
  streams:
    all: Both
    changes: Changes
    tries: Reading and failed tries
  since: From
  until: Until
  who: Who
  about: About
  kind:
    person: Person
    firm: Firm
    utility: Utility
    invitation: Invitation
    address: Address
  facts: Facts
  none: Nothing to show.
own_data:
  title: Privacy
  export: Download what is known about you
  export_words: "You get one file with all the portal keeps about you: profile, access, logins and trail, and besides"
  kept:
    cases: "Cases: messages you wrote and read, what you sent in and saved, and your views."
    documents: "Documents: the files you sent in, and which you opened. The files themselves are with the cases."
    notify: "Messages: what was sent to you by SMS and e-mail, with the address it went to. Sign-ups for seminars and what you have said of them."
  download: Download
  only_here: The file is about {utility} and this portal. If you have access at more utilities, or in the other portal, download there too.
  missing: Something is missing just now
  missing_words: These parts do not answer. Try again in a while, or download what there is. The file says what is missing.
  again: Try again
  anyway: Download without them
  part:
    cases: Cases
    documents: Documents
    notify: Messages
  erase: Delete your user
  erase_words: You are logged out everywhere, and name, e-mail, mobile and password are deleted. Your name stays in cases and documents that were sent in. This cannot be undone.
  sure: I understand that the user is deleted for good
  tick: Tick that you understand that the user is deleted for good.
  erase_yes: Delete my user
  erased: The user has been deleted
  erased_words: Thank you for using the portal. To come back, somebody must invite you again.
  leave: Leave {firm}
  leave_words: You lose access to the firm's cases and are logged out everywhere. You keep your user.
  leave_yes: Leave the firm

journals:
  search: Search the journal
  search_help: Title, name, address, case number or running number.
  find: Search
  no_match: No documents match the search.
  from: From {name}
  to: To {name}
journal:
  running_number: Running number
  correspondent:
    incoming: Sender
    outgoing: Recipient
    either: Sender or recipient
  correspondent_help: Leave this empty for the applicant. You must send a document for anyone else yourself.
correction:
  title: Correct the entry
  history: Corrections
  changed: '{field}: “{old}” was corrected to “{new}”.'
  field:
    title: Title
    correspondent: Sender or recipient
    dated_on: Document date
  reason: Why is it corrected?
  reason_help: Staff see the reason and the old value. The file does not change.
  save: Save the correction
field:
  nothing_corrected: Nothing has changed.
refusal:
  NotAnEntry: The document is not a journal entry of its own, and cannot be corrected.

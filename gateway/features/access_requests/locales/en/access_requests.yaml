access:
  title: Access requests
  heading: Access request {reference}
  new: New access request
  edit: Edit the request
  register: Register the request
  back: Back to the access request
  open: Open
  answered: Answered
  answered_by: Answered by {name}, {when}
  none_open: No access requests are waiting for an answer.
  none_answered: No access requests have been answered yet.
  about: About the request
  subject: What is requested
  subject_help: The text is quoted in the answer.
  case_help: You choose documents in the next step, from one or more cases.
  requester: Requester
  requester_help: Anyone may request access without giving a name.
  anonymous: Anonymous
  contact: Send the answer to
  contact_help: An email or postal address.
  is_party: Is the requester a party to the case?
  public_help: Access under the Freedom of Information Act.
  party_help: Access under §[access_request] of the Public Administration Act. Check the requester's identity.
  party: Party
  received_on: Received
  due_on: Deadline
  due_help: Without a date, the deadline is three working days after receipt.
  language: Language of the answer
  add: Add documents
  find: Show the documents
  which: Which documents does the request cover?
  add_ticked: Add selected
  add_all: Add all
  nothing_left: The case has no more documents to add.
  no_documents: The request has no documents.
  decide_lead: Decide on each document. Consider enhanced access before you exempt anything (Freedom of Information Act section 11). Documents open in a new tab.
  decision: Decision
  disclosure:
    released: Released
    redacted: Redacted
    withheld: Withheld
  remove: Remove from the request
  release_rest: Release the remaining unrestricted documents
  forbidden: To release it whole, lift the restriction first.
  confirm: Release the whole document?
  confirm_help: It is internal or restricted, or may repeat a name, address or text from a restricted document. Read it first.
  confirm_yes: Yes, I have read it, and all of it may be released
  public_title_help: Saving hides the document from the public. Without a public title, the answer calls it "Restricted document".
  shown_as: 'Title in the answer: {title}'
  gone: Unavailable document
  see_copy: View the redacted version
  check_copy: Check that enough is redacted. The version may have been made for a party.
  redact_again: Redact again
  not_ready: Not ready
  obstacle:
    undecided: The document is undecided.
    changed: The restriction changed after the decision. Decide on the document again.
    copy_missing: The document has no redacted version that can be released.
    copy_pending: The redacted version is being checked. This usually takes a few seconds.
    unavailable: The document has been deleted or withdrawn. Remove it from the request.
  review: Save and review the answer
  answer_title: Review the answer
  answer_lead: This is how the letter lists the documents. Once you finish, the answer cannot be changed.
  note: Remark in the letter
  note_help: For example, how enhanced access was considered, or why no documents are enclosed.
  finish: Finish the answer
  send_it: 'The answer is ready. The portal does not send it: download it and send it to the requester.'
  zip: Download letter and documents (ZIP)
  letter: Letter only
refusal:
  AccessRequestNotFound: We cannot find the access request.
  AccessRequestAnswered: The access request has been answered and cannot be changed.
  AccessRequestNotReady: The answer is not ready. Every document needs a decision, and redacted versions must be finished.
  AccessAnswerOutdated: A document in the answer has since been restricted, redacted again, withdrawn or deleted, so the files cannot be downloaded. If the answer has not been sent, register the request again.
field:
  received_in_future: The request cannot have been received later than today.
  due_before_received: The deadline cannot be before the request was received.
  no_case_with_number: No received case has this number. Enter the whole number.
  too_many_requested: An access request can have at most 150 documents. Register the rest as a new request.
  document_unavailable: The document has been deleted or withdrawn. Remove it from the request.
  basis_required: Choose a legal basis for what is redacted or withheld.
  shielded_not_released: The document is restricted. Redact it, withhold it, or lift the restriction first.
  release_unconfirmed: Tick the box to confirm that the whole document may be released.
  explain_no_documents: Explain why no documents are enclosed.
trail:
  kind:
    access_request: Access request
  did:
    access_request_registered: Access request registered
    access_request_due: Reminder of an access request sent
    access_request_changed: Access request changed
    access_request_answered: Access request answered
    access_document_added: Document added to access request
    access_document_removed: Document removed from access request
    access_document_decided: Access to document decided
    access_letter_read: Answer letter downloaded
    access_answer_read: Answer to access request downloaded
audit:
  fact:
    received_on: Received
    is_party: Party to the case
    disclosure: Access
    confirmed: Confirmed
    documents: Documents

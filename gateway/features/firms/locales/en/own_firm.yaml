# A firm's own profile, utilities and qualifications.
own_firm:
  for_developers: "For developers:"
  name_waits: The new name is awaiting approval. Until then, your name is {name}.
  professions_wait: "The new trades are awaiting approval. Until then, you are registered for: {professions}."
  title: Your firm
  profile: Profile
  utilities: Utilities
  qualifications: Qualifications
  saved: Saved.
  not_in:
    waiting: '{utility} has not approved the firm yet'
    suspended: "{utility} has suspended the firm"
    rejected: '{utility} has not approved the firm'
    merged: The firm has merged with another
    registering: Registration is not complete
  not_in_words: You can log in, view cases and write drafts, but not submit.
  reason: 'Reason: {reason}'
  bounced: We cannot deliver email to you
  bounced_words: "{purpose}: email to {email} has bounced since {day}. Enter another address below."
  email:
    post: Email for letters and decisions
    invoice: Email for invoices
    contact: Email for questions about the firm
  emails: Email addresses
  emails_help: We start using a new address once someone opens the link we send to it.
  under_way: Waiting for {email} to be confirmed. The link is valid until {until}.
  language: Language for letters
  save: Save
  confirm: Are these details correct?
  confirmed: Last confirmed on {day}. We ask once a year.
  never_confirmed: Not confirmed yet.
  confirm_button: Confirm details
  ask_admin: The firm's user administrator can change these details.
  utilities_lead: Each utility approves firms separately. This page shows where {firm} is approved.
  not_asked: Not applied
  ask: Apply to {utility} for approval
  ask_again: Reapply to {utility}
firm_link:
  address: Confirm your email address
  press_address: Select the button to confirm that the firm reads email sent to this address.
  button_address: Yes, this is our address
  done_address: "{utility} will use this address for {firm} from now on."
  confirmation: Are your details still correct?
  press_confirmation: Select the button if the name, phone number, email addresses and trades are still correct.
  button_confirmation: Confirm details
  done_confirmation: Thank you. {utility} will ask {firm} again in a year.
  not_right: 'Something is wrong: log in and correct it'
  done: Confirmed
  to_firm: Go to your firm
qualification:
  lead: Some case types require proof of qualifications. A qualification is valid once {utility} has checked the documentation.
  none: No qualifications added yet.
  add: Add a qualification
  choose: Select
  type: Type
  number: Number
  holder: Issued to
  holder_help: The person's name, if the certificate is personal.
  issued_on: Issued
  expires_on: Expiry date
  expires_help: Leave blank if it does not expire.
  proof: Documentation
  proof_help: PDF or image.
  send: Submit for verification
  drop: Remove {title}
  over: Expired
  state:
    waiting: Awaiting verification
    verified: Verified
    refused: Rejected
  issued: issued {day}
  until: valid up to and including {day}
  see_proof: View documentation
  waiting: Qualifications awaiting verification
  waiting_lead: Oldest first.
  none_waiting: No qualifications to verify.
  verify: Verify
  refuse: Reject
refusal:
  QualificationNotFound: We cannot find this qualification.
  QualificationNotOpen: This qualification has already been reviewed.
field:
  date_in_future: The date cannot be in the future.
  date_past: The date has passed.

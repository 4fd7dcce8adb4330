# The firm itself: profile, utilities, proven qualifications.
own_firm:
  name_waits: 'The new name waits for approval. Until then you are called {name}.'
  professions_wait: 'New professions wait for approval. Until then you are registered with: {professions}.'
  title: The firm
  profile: Profile
  utilities: Utilities
  qualifications: Qualifications
  saved: Saved.
  not_in:
    waiting: '{utility} has not approved the firm yet'
    suspended: '{utility} has stopped the firm from sending in'
    rejected: '{utility} has not approved the firm'
    merged: The firm has merged with another
    registering: The registration is not finished
  not_in_words: You can log in, read and draft, but not send in.
  reason: 'Reason: {reason}'
  bounced: Our e-mail does not reach you
  bounced_words: '{purpose}: {email} has been refused since {day}. Give another address below.'
  email:
    post: E-mail for letters and decisions
    invoice: E-mail for invoices
    contact: E-mail for questions about the firm
  emails: E-mail addresses
  emails_help: A new address is used once somebody has opened the link we send to it.
  under_way: Waiting for {email} to be confirmed. The link is valid until {until}.
  language: Language of letters
  save: Save
  confirm: Is everything right?
  confirmed: Last confirmed on {day}. We ask once a year.
  never_confirmed: Not confirmed yet.
  confirm_button: Everything is right
  ask_admin: A user administrator of the firm can change this.
  utilities_lead: Each utility approves firms itself. Here you see where {firm} is approved.
  not_asked: Not asked
  ask: Ask {utility} for approval
  ask_again: Ask {utility} again
firm_link:
  address: Confirm the e-mail address
  press_address: Press the button to confirm that the firm reads this address.
  button_address: Yes, the address is ours
  done_address: '{utility} writes to {firm} at this address from now on.'
  confirmation: Is everything still right?
  press_confirmation: Press the button if name, phone, e-mail and professions are still right.
  button_confirmation: Everything is right
  done_confirmation: Thank you. {utility} will ask {firm} again in a year.
  not_right: 'Something is wrong: log in and correct it'
  done: Confirmed
  to_firm: To the firm
qualification:
  lead: Some case types ask for proven qualifications. They count once {utility} has checked the documentation.
  none: Nothing is registered yet.
  add: Register a qualification
  choose: Choose
  type: Type
  number: Number
  holder: Issued to
  holder_help: The person's name, when the certificate is personal.
  issued_on: Issued
  expires_on: Last valid day
  expires_help: Leave empty if it does not run out.
  proof: Documentation
  proof_help: PDF or picture.
  send: Send for verification
  drop: Remove {title}
  over: Run out
  state:
    waiting: Waits to be verified
    verified: Verified
    refused: Not accepted
  issued: issued {day}
  until: valid until {day}, that day included
  see_proof: See the documentation
  waiting: Qualifications that wait
  waiting_lead: What has waited longest comes first.
  none_waiting: Nothing waits.
  verify: Verify
  refuse: Do not accept
refusal:
  QualificationNotFound: We cannot find this qualification.
  QualificationNotOpen: Somebody has already looked at this qualification.
field:
  date_in_future: The date cannot lie in the future.
  date_past: The date has passed.

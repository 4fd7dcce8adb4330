front:
  title: Water and wastewater for professionals
  heading: Apply, notify and follow your case in one place
  lead: The portal is the way in to {utility} for plumbers, contractors and consultants.
  register: Register a firm
  to_cases: To our cases
  send_in: What do you want to send in?
  whole_catalogue: The whole catalogue
  how: How it works
  step:
    register: Register the firm. We approve it before your first submission.
    choose: Choose the type of case and fill it in step by step. Everything is saved as you go.
    answer: If something is missing you are told by SMS and e-mail, and answer in the case.
    follow: Follow the case and find all documents in one place until the decision is made.
  manual: Read the manual
  private: Private persons find their forms on the municipality's website.
find:
  title: Find my firm
  lead: Check whether the firm is registered with us, and open the portal.
  label: Name of the firm or organisation number
  hits:
    one: One hit
    other: '{count} hits'
  approved: Approved
  waiting: Waiting for approval
  open: Open the contractor portal
  not_found: Cannot find your firm?
  register_here: The firm is not registered yet. Register it here, it takes a few minutes.
firm:
  orgnr: Org. no.
  status:
    registering: Registering
    waiting: Waiting for approval
    approved: Approved
    rejected: Rejected
    suspended: Suspended
role:
  firm_admin: User administrator
  applicant: Applicant
  field_worker: Field worker
  reader: Reader
  caseworker: Caseworker
  approver: Approver
  zone_operator: Zone operator
  duty_officer: Duty officer
  editor: Editor
  firm_registrar: Firm registrar
  archivist: Archivist
  administrator: Administrator
  auditor: Auditor
registry:
  unknown: Not in the business register
  deleted: Deleted in the business register
  bankrupt: Bankrupt
  winding_up: Being wound up
  not_in_foretaksregisteret: Not in the register of business enterprises
register:
  title: Register the firm
  lead: Fill in the form and confirm mobile and e-mail. {utility} then handles the application.
  firm: The firm
  orgnr: Organisation number
  orgnr_help: Nine digits. We fetch the name from the business register.
  look_up: Fetch from the business register
  asking: Looking up …
  away: The business register does not answer now. Write the details yourself. We check them when the register answers again.
  none: Nobody with this number is in the business register.
  found: 'Found:'
  name: Name of the firm
  municipality: Municipality
  phone: Phone
  post: E-mail of the firm
  post_help: We send letters and decisions here.
  invoice: E-mail for invoices
  professions: Professions
  professions_help: Choose all that apply. They decide what you may send in.
  admin: User administrator
  admin_help: You who register become user administrator and can add colleagues. The account is personal.
  admin_name: Your name
  admin_email: Your e-mail
  admin_email_help: Use your own address, not a shared mailbox. You log in with it.
  admin_mobile: Your mobile number
  admin_mobile_help: We send a code by SMS each time you log in.
  password: Password
  password_help: At least 10 characters. A sentence is fine.
  language: Language of letters and messages
  then: What happens next?
  then_words: You confirm mobile number and e-mail. Then {utility} looks at the application, and you are answered by e-mail.
  send: Send the registration
  prove: Confirm mobile and e-mail
  prove_lead: Both must be confirmed before we can handle the application.
  step_mobile: Confirm the mobile number
  step_email: Confirm the e-mail address
  proven: Confirmed
  code_sent: We have sent a code by SMS to
  confirm: Confirm
  email_sent: We have sent you an e-mail. Open its link to confirm the address.
  email_press: Press the button to confirm that the e-mail address is yours.
  email_confirm: Yes, this is my address
  done: Mobile and e-mail are confirmed
  waiting: The application is now with {utility}. You will be answered by text message and e-mail.
  meanwhile: While you wait
  meanwhile_words: You can log in and write drafts already. Submission opens when the firm is approved.
catalogue:
  title: Catalogue
  lead: Everything you can send in, who it is for and how long it takes.
  class:
    notice: Notice
    application: Application
    statement: Statement
  opens: Opens {day}
  closed: Not open for new cases
  missing: Missing a form?
  private: Forms for private persons are on the municipality's website.
  before: Before you begin
  steps: What we ask
  steps_lead: You fill in one step at a time and can pause whenever you like.
  begin: Begin
  sign_in: Log in to begin.
  not_yours: This case type is for other professions than those your firm is registered with.
  start: Start
  saved_as_you_go: Everything is saved as you go.
  for_whom: Who may send it in
  how_long: Answer
  code: Code
  manual: Manual for this case type
news:
  title: News
  latest: Latest news
  all: All news
  lead: News of the portal, deadlines and planned downtime.
  none: No news yet.
  rss: Subscribe (RSS)
  published: Published {day}
  updated: Updated {day}
  corrected: 'Corrected {day}:'

front:
  title: Water and wastewater for professionals
  heading: Apply, submit notices and track your case in one place
  lead: The portal is where plumbers, contractors and consultants deal with {utility}.
  register: Register a firm
  to_cases: Go to your cases
  send_in: What do you want to submit?
  whole_catalogue: Full catalogue
  how: How it works
  step:
    register: Register your firm. We approve it before your first submission.
    choose: Choose a case type and fill in the form step by step. Everything is saved as you go.
    answer: If anything is missing, we notify you, and you reply on the case.
    follow: Track the case and find all its documents in one place, right up to the decision.
    order: Once the case is approved, order shut-offs and inspections from it.
    deliver: Deliver photos and the survey from your phone, and report the work complete.
  manual: Read the manual
  private: Private individuals can find their forms on the municipality's website.
find:
  title: Find my firm
  lead: Check whether your firm is registered with us, and open the portal.
  label: Firm name or organisation number
  hits:
    one: 1 result
    other: "{count} results"
  approved: Approved
  waiting: Awaiting approval
  open: Open the contractor portal
  not_found: Cannot find your firm?
  register_here: The firm is not registered yet. You can register it here in a few minutes.
firm:
  orgnr: Org. no.
  archive_letter: The portal does not hand the decision letter over to the archive. Download it and register it in the archive system.
  status:
    registering: Registering
    waiting: Awaiting approval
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
  deleted: Removed from the business register
  bankrupt: Bankrupt
  winding_up: Being wound up
  not_in_foretaksregisteret: Not in the register of business enterprises
register:
  title: Register your firm
  lead: Fill in the form and confirm your mobile number and email address. {utility} will then process your application.
  firm: Firm
  orgnr: Organisation number
  orgnr_help: 9 digits. We get the name from the business register.
  look_up: Look up in the business register
  asking: Looking up …
  away: The business register is unavailable. Enter the details manually, and we will check them when it is available again.
  none: This number was not found in the business register.
  found: 'Found:'
  name: Firm name
  municipality: Municipality
  phone: Phone
  post: Firm's email address
  post_help: We send letters and decisions here.
  invoice: Email for invoices
  professions: Trades
  professions_help: Select all that apply. They determine what you can submit.
  admin: User administrator
  admin_help: You will become the firm's user administrator and can add colleagues. The account is personal.
  admin_name: Your name
  admin_email: Your email address
  admin_email_help: Use your own address, not a shared mailbox. You log in with it.
  admin_mobile: Your mobile number
  password: Password
  password_help: At least 10 characters. You can use a sentence.
  language: Language of messages to you
  then: What happens next?
  then_words: You confirm your mobile number and email address. {utility} then reviews the application and replies by email.
  send: Submit registration
  prove: Confirm your mobile number and email address
  prove_lead: You must confirm both before we can process the application.
  step_mobile: Confirm your mobile number
  step_email: Confirm your email address
  proven: Confirmed
  code_sent: We have sent a code by SMS to
  confirm: Confirm
  email_sent: We have sent you an email. Open the link in it to confirm your address.
  email_press: Select the button to confirm that this is your email address.
  email_confirm: Yes, this is my address
  done: Mobile number and email address confirmed
  waiting: Your application is now with {utility}. You will get a reply by email.
  meanwhile: While you wait
  meanwhile_words: You can already log in and write drafts. You can submit them once the firm is approved.
  expected: "We expect to answer by {day}."
catalogue:
  title: Catalogue
  lead: Everything you can submit, who it is for and how long it takes.
  class:
    notice: Notice
    application: Application
    statement: Statement
  opens: Opens {day}
  closed: Not open for new cases
  missing: Cannot find a form?
  private: Forms for private individuals are on the municipality's website.
  before: Before you start
  steps: What we ask
  steps_lead: You fill in one step at a time and can take a break whenever you like.
  sign_in: Log in to start.
  not_yours: This case type is not available for the trades your firm is registered for.
  start: Start
  saved_as_you_go: Everything is saved as you go.
  for_whom: Who can submit it
  how_long: Response time
  code: Code
  manual: Guidance for this case type
news:
  title: News
  latest: Latest news
  all: All news
  lead: News about the portal, deadlines and planned freezes.
  none: No news yet.
  rss: Subscribe (RSS)
  published: Published {day}
  updated: Updated {day}
  corrected: 'Corrected {day}:'

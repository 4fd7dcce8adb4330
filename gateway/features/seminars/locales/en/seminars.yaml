seminars:
  title: Seminars
  lead: Training and news from the utility, for professionals.
  all: All seminars
  coming: Upcoming
  held: Past
  none: No seminars are planned.
  when: When
  where: Where
  answer_by: Sign-up deadline
  at: At {hours}
  for_whom: "For: {who}"
  for_all: For all firms
  for_others: This session is for other trades.
  free:
    one: 1 seat available
    other: "{count} seats available"
  full: Full, waiting list
  sign_up: Sign up
  wait: Join the waiting list
  change: Change your sign-up
  calendar: Add to your calendar
  called_off: The seminar has been cancelled
  you_come:
    one: You have signed up 1 person
    other: You have signed up {count} people
  you_come_words: If the number changes, change your sign-up here.
  you_wait: You are number {number} on the waiting list
  you_wait_words:
    one: You will be notified when a seat is available.
    other: You will be notified when {count} seats are available.
  invitations: Invitations
  mail_wanted: We email you invitations to seminars for your trades.
  mail_unwanted: We do not email you seminar invitations.
  no_mail: Stop sending invitations
  mail_again: Send us invitations
  end_mail: Do you want to unsubscribe from seminar invitations?
  mail_ended: You have unsubscribed from seminar invitations
  mail_ended_words: If you change your mind, log in and choose "Send us invitations" under Seminars.
  thanks: Thank you for coming
  came:
    one: One person took part
    other: "{count} people took part"
  answers: Questions and answers
  state:
    draft: Draft
    open: Open for sign-up
    closed: Sign-up is closed
    held: Held
    called_off: Cancelled
sign_ups:
  title: Signed up
  how_many: How many are coming from {firm}?
  free:
    one: There is 1 seat available. If you need more, you will join the waiting list.
    other: There are {count} seats available. If you need more, you will join the waiting list.
  waiting_list: This session is full. You will join the waiting list, and we will notify you when seats are available.
  more:
    one: There is room for 1 more.
    other: There is room for {count} more.
  no_more: You keep your seats. The session is full, so you cannot add more people.
  keep_number: You keep your place on the waiting list.
  names: Who is coming?
  names_help: One name per line, for the name badges.
  needs: Does anyone have special requirements?
  needs_help: For example wheelchair space, a hearing loop or gluten-free food. Do not say who it is for.
  questions: Questions in advance
  questions_help: What you would like us to talk about.
  save: Save
  withdraw: Cancel sign-up
  withdraw_words: Your seats will go to people on the waiting list.
  file: Download as a spreadsheet
  people:
    one: One person
    other: "{count} people"
  waits_as: Number {number} on the waiting list
  none: No one has signed up yet.
  badges: Name badges
  badges_words: Print the page from your browser. Seats without names get blank badges.
  column:
    slot: Session
    firm: Firm
    orgnr: Org. no.
    headcount: People
    waits_as: Waiting list position
    came: Attended
    names: Names
    needs: Requirements
    questions: Questions
    contact: Contact
    email: Email
    phone: Phone
seminar_desk:
  thanks: Thank-you message to attendees
  thanks_words: The text appears on the seminar page and is emailed to all attendees, with a link to the presentations and feedback form. Upload the presentations first.
  thanked: The thank-you message has been sent. Any edits will only appear on the page.
  thank: Send thanks
  invitations: Invitations
  invited:
    one: One firm has been invited.
    other: "{count} firms have been invited."
  to_invite:
    one: 1 approved firm in these trades has not been invited yet.
    other: "{count} approved firms in these trades have not been invited yet."
  all_invited: All approved firms in these trades have been invited, have signed up or have opted out of invitations.
  invite: Send invitations by email
  new: New seminar
  change: Edit seminar
  drafts: Not published yet
  none: No seminars yet.
  publish: Publish and open for sign-up
  name: Title
  about: What is it about?
  about_help: A few sentences. Enter the programme below.
  day: Date
  venue_help: The room or building, using the name people know.
  address: Address
  slot: Session {number}
  another_slot: Add another session
  capacity: Number of seats
  professions: Who is it for?
  professions_help: Only firms in these trades can sign up. Select none if it is open to everyone.
  programme: Programme
  programme_help: "One line per item, separated by semicolons: 08:30; How to apply; Speaker's name"
  taken: "{taken} of {capacity} seats are taken"
  waiting:
    one: One person is waiting
    other: "{count} people are waiting"
  call_off: Cancel seminar
  call_off_words: Everyone who has signed up is notified. This cannot be undone.
  why: Reason
attendance:
  title: Attendance
  here: "{came} of {expected} are here"
  firm_here:
    one: 1 is here
    other: "{count} are here"
  how_many: Number from {firm}
  count: Record
  walk_ins: Attended without signing up
feedback:
  title: What did you think of the seminar?
  useful: Was it useful to you?
  score:
    "5": Very useful
    "4": Useful
    "3": Quite useful
    "2": Slightly useful
    "1": Not useful
  text: What was good, and what could be better?
  text_help: You can ask questions too. We reply by email.
  send: Send
  given: Thank you for your feedback. You can change it here.
remarks:
  title: Questions and feedback
  lead: Questions from sign-ups, and feedback. Reply to them or remove them from the list.
  none: No questions or feedback yet.
  waits: Awaiting reply
  answered: Answered by {name}
  closed: Closed by {name}
  asked: Asked at sign-up
  useful:
    one: 1 response, average {average} out of 5
    other: "{count} responses, average {average} out of 5"
  answer: Reply
  answer_help: Emailed to the person who wrote it.
  public: Show on the page too
  public_yes: Show the question and reply on the seminar page, without saying who asked
  send: Send reply
  close: Close without replying
refusal:
  InvitationLinkUnknown: The link is not from an invitation we have sent.
  SeminarNotHeld: This is only available to attendees after the seminar.
  RemarkNotFound: Someone has already replied to this, or it has been removed.
  SeminarNotFound: We cannot find the seminar.
  SeminarOver: The seminar has already been held or has been cancelled.
  SlotInUse: Someone has signed up for the session you want to remove.
  ApprovedFirmsOnly: The firm must be approved before you can sign up.
  SlotForOthers: This session is for other trades.
  SignUpClosed: Sign-up is closed.
  SlotFull: There are not enough seats. You keep the seats you already have.
refusal_detail:
  SlotInUse: This applies to session {slot}.
  SignUpClosed: If you have signed up, you can cancel or reduce your numbers until it starts.
  SlotFull: "Free seats: {free}."
field:
  after_the_day: Choose a date on or before the day of the seminar.
sent_message:
  seminar_invitation_again: Seminar invitation reminder
  seminar_answer: Reply to a seminar question or feedback
  seminar_reminder: Seminar reminder
  seminar_moved: New seminar time or venue
  seminar_moved_up: Seminar seats allocated from the waiting list
  seminar_sign_up_changed: Seminar sign-up changed
trail:
  kind:
    seminar: Seminar
  did:
    seminar_written: Seminar written
    seminar_published: Seminar published
    seminar_discarded: Draft seminar discarded
    seminar_called_off: Seminar cancelled
    seminar_signed_up: Signed up for a seminar
    seminar_sign_up_withdrawn: Seminar sign-up cancelled
    seminar_invitation: Invitation to a seminar
    seminar_mail_chosen: Seminar invitation preference saved
    seminar_attendance_counted: Seminar attendance recorded
    seminar_thanks: Seminar thank-you message sent
    seminar_thanks_corrected: Seminar thank-you message corrected
    seminar_feedback_given: Feedback on a seminar
    seminar_remark_settled: Seminar question or feedback followed up

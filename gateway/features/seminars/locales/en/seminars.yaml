seminars:
  title: Seminars
  lead: Training and news from the utility, for professionals.
  all: All seminars
  coming: Coming
  held: Earlier
  none: No seminars are planned.
  when: When
  where: Where
  answer_by: Last day to sign up
  at: At {hours}
  for_whom: "For: {who}"
  for_all: For every firm
  for_others: This part is for other professions than yours.
  free:
    one: One free seat
    other: "{count} free seats"
  full: Full, waiting list
  sign_up: Sign up
  wait: Join the waiting list
  change: Change your sign-up
  calendar: Add to your calendar
  called_off: The seminar has been called off
  you_come:
    one: You are signed up with one person
    other: You are signed up with {count} people
  you_come_words: If the number changes, change your sign-up here.
  you_wait: You are number {number} on the waiting list
  you_wait_words:
    one: You will get a text and an e-mail when there is a seat for one person.
    other: You will get a text and an e-mail when there are seats for {count} people.
  invitations: Invitations
  mail_wanted: You get an e-mail when we invite to seminars for your professions.
  mail_unwanted: You get no invitations to seminars by e-mail.
  no_mail: Send us no invitations
  mail_again: Send us invitations
  end_mail: Do you want no more invitations to seminars?
  mail_ended: You get no more invitations to seminars
  mail_ended_words: If you change your mind, choose "Send us invitations" under Seminars when you are logged in.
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
    called_off: Called off
sign_ups:
  title: Signed up
  how_many: How many are coming from {firm}?
  free:
    one: There is one free seat. If you are more, you join the waiting list.
    other: There are {count} free seats. If you are more, you join the waiting list.
  waiting_list: It is full. You join the waiting list and hear from us when there are seats.
  more:
    one: There is a seat for one more.
    other: There are seats for {count} more.
  no_more: You keep your seats. It is full, so no more of you can come.
  keep_number: You keep your number on the waiting list.
  names: Who is coming?
  names_help: One name on each line. We then make name badges.
  needs: Does anybody need anything special?
  needs_help: For example room for a wheelchair, a hearing loop or food without gluten. Do not write whom it is for.
  questions: Questions beforehand
  questions_help: What you would like us to talk about.
  save: Save
  withdraw: Cancel
  withdraw_words: The seats go to others who are waiting.
  file: Download as a spreadsheet
  people:
    one: One person
    other: "{count} people"
  waits_as: Number {number} on the waiting list
  none: Nobody has signed up yet.
  badges: Name badges
  badges_words: Print the page from your browser. Seats without names get empty badges.
  column:
    slot: Part
    firm: Firm
    orgnr: Org. no.
    headcount: People
    waits_as: Number on the waiting list
    came: Came
    names: Names
    needs: Needs
    questions: Questions
    contact: Contact
    email: E-mail
    phone: Phone
seminar_desk:
  thanks: A few words to those who came
  thanks_words: The text appears on the seminar's page and goes by e-mail to everybody who was there, with a link to presentations and feedback. Put up the presentations first.
  thanked: The thanks have been sent. If you change the text, it changes on the page only.
  thank: Send thanks
  invitations: Invitations
  invited:
    one: One firm has been invited.
    other: "{count} firms have been invited."
  to_invite:
    one: One approved firm of these professions has not been invited yet.
    other: "{count} approved firms of these professions have not been invited yet."
  all_invited: All approved firms of these professions have been invited, have signed up, or want no invitations.
  invite: Send invitations by e-mail
  new: New seminar
  change: Change the seminar
  drafts: Not published yet
  none: No seminars yet.
  publish: Publish and open for sign-up
  name: Title
  about: What is it about?
  about_help: A few sentences. The programme is written below.
  day: Date
  venue_help: The room or building, as people know it.
  address: Address
  slot: Part {number}
  another_slot: Divide the day into one more part
  capacity: Number of seats
  professions: For whom?
  professions_help: Only firms of these professions can sign up. Choose none if it is for everybody.
  programme: Programme
  programme_help: "One line for each item, with semicolons between: 08:30; How to apply; Name of the speaker"
  taken: "{taken} of {capacity} seats are taken"
  waiting:
    one: One person is waiting
    other: "{count} people are waiting"
  call_off: Call off the seminar
  call_off_words: Everybody who has signed up gets a text and an e-mail. This cannot be undone.
  why: Why?
attendance:
  title: Attendance
  here: "{came} of {expected} are here"
  firm_here:
    one: One is here
    other: "{count} are here"
  how_many: Number from {firm}
  count: Record
  walk_ins: Came without signing up
feedback:
  title: What did you think of the seminar?
  useful: Was it useful to you?
  score:
    "5": Very useful
    "4": Useful
    "3": Quite useful
    "2": A little useful
    "1": Not useful
  text: What was good, and what can be better?
  text_help: Questions are welcome too. We answer by e-mail.
  send: Send
  given: Thank you for your feedback. You can change it here.
remarks:
  title: Remarks
  lead: Questions from the sign-ups, and feedback. Answer them, or take them off the list.
  none: No remarks yet.
  waits: Waiting for an answer
  answered: Answered by {name}
  closed: Closed by {name}
  asked: Asked at sign-up
  useful:
    one: One answer, {average} of 5 on average
    other: "{count} answers, {average} of 5 on average"
  answer: Answer
  answer_help: Goes by e-mail to whoever wrote it.
  public: Show on the page too
  public_yes: Show the question and the answer on the seminar's page, without who asked
  send: Send the answer
  close: Close without an answer
refusal:
  InvitationLinkUnknown: The link is not from an invitation we have sent.
  SeminarNotHeld: That can be done when the seminar has been held, by those who were there.
  RemarkNotFound: Somebody has already answered this, or it is gone.
  SeminarNotFound: We cannot find the seminar.
  SeminarOver: The seminar has already been held or called off.
  SlotInUse: Somebody has signed up for the part you want to remove.
  ApprovedFirmsOnly: The firm must be approved before you can sign up.
  SlotForOthers: This part is for other professions than yours.
  SignUpClosed: Sign-up is closed.
  SlotFull: There is no room for so many. You keep the seats you have.
refusal_detail:
  SlotInUse: It is part {slot}.
  SignUpClosed: If you have signed up, you can cancel or come fewer until it begins.
  SlotFull: "Free seats: {free}."
field:
  after_the_day: Choose a day that is not after the seminar.
sent_message:
  seminar_invitation_again: Reminder of an invitation to a seminar
  seminar_answer: Answer to a remark about a seminar
  seminar_reminder: Reminder of a seminar
  seminar_moved: New time or place of a seminar
  seminar_moved_up: Seats at a seminar after the waiting list
  seminar_sign_up_changed: Sign-up for a seminar changed
trail:
  kind:
    seminar: Seminar
  did:
    seminar_written: Seminar written
    seminar_published: Seminar published
    seminar_discarded: Draft of a seminar discarded
    seminar_called_off: Seminar called off
    seminar_signed_up: Signed up for a seminar
    seminar_sign_up_withdrawn: Cancelled for a seminar
    seminar_invitation: Invitation to a seminar
    seminar_mail_chosen: Invitations to seminars chosen
    seminar_attendance_counted: Attendance at a seminar recorded
    seminar_thanks: Thanks for a seminar sent
    seminar_thanks_corrected: Thanks for the seminar corrected
    seminar_feedback_given: Feedback on a seminar
    seminar_remark_settled: Remark about a seminar followed up

sent_message:
  news_wanted: Link to confirm news by e-mail
  news_post: News
  digest: Gathered e-mail about cases
  reply_unread: Reply to an e-mail not read
  public_notice: Public notice
  case_given_away: Case moved to another firm
  case_taken_over: Case taken over
  caseworker_chosen: New case to handle
  cases_given: Several cases to handle
  cases_taken: Cases moved to a colleague
  caseworker_replaced: Another caseworker has the case
  enrolment_code: Code to register a mobile
  enrolment_link: Link to register a mobile
  firm_address_link: Link to confirm the firm's e-mail
  firm_confirmation_link: Link to confirm the firm's details
  firm_invitation: Invitation to a firm
  firm_name_approved: New name of a firm approved
  firm_name_refused: New name of a firm refused
  firm_professions_approved: New professions of a firm approved
  firm_professions_refused: New professions of a firm refused
  freeze_announced: Notice of downtime
  freeze_cancelled: Downtime cancelled
  freeze_moved: Downtime changed
  inactivity_warning: Warning of an unused account
  incident_not_taken_over: Colleague did not take over
  incident_taken_over: Incident taken over
  incident_handed_on: Ask a colleague to take over an incident
  notice_waits: Public notice to be released
  shift_given: Shift given by somebody else
  shift_taken: Shift given to somebody else
  shift_unmanned: Shift that needs somebody else
  mail_paused: Alert that e-mail is paused
  notice_still_waits: Reminder of a public notice to be released
  swap_accepted: Swap of shifts accepted
  swap_declined: Swap of shifts declined
  incident_page: Emergency page to the duty officer
  incidents_gathered: Combined page to the duty officer
  interim_answer: Interim answer
  invitation_code: Code for an invited person
  lapse_warning: Warning that an approval lapses
  letter_overdue: Notice that a case may be closed
  letter_reminder: Reminder of a deficiency letter
  login_code: Login code
  messages_for_caseworker: Unread messages, to the caseworker
  messages_for_firm: Unread messages, to the firm
  mobile_code: Code for a new mobile number
  new_application_elsewhere: Another firm must apply anew
  new_application_to_begin: New application waits as a draft
  password_reset_link: Link for a new password
  qualification_refused: Qualification not accepted
  qualification_verified: Qualification verified
  registration_code: Code to register a firm
  registration_link: Link to register a firm
  report_taken: Answer to whoever reported an emergency
  staff_invitation: Invitation to an employee
  step_up_code: Code to confirm again
  text_answer: Answer to a text from the duty officer
  test_alarm: Weekly test of the on-call alarm
  test_alarm_untaken: Nobody took the test of the alarm
account_fault:
  title:
    email: E-mail is paused
    sms: SMS is paused
    call: Calls are failing
    inbox: The portal cannot read its mailbox
    sender: Recipients reject e-mail from the portal
  effect:
    email: The e-mails are sent automatically when the fault is fixed. Links that expire in the meantime must be requested again.
    sms: Nobody receives codes by SMS, and the duty officer may get no SMS about incidents. Other messages are sent automatically when the fault is fixed.
    call: The duty officer may not be called. Ask them to watch the incidents in the portal.
    inbox: Replies by e-mail stay in the mailbox, and reach their cases when the fault is fixed.
    sender: The fault is the sender's, and the recipients' addresses are not to blame. The portal tries again for up to three days.
  waiting: "Messages waiting: {number}."
  cause: "The fault began {when}. Cause: {problem}."
  advice: Ask IT operations to check the setting {setting}.
delivery_problem:
  too_late: Came too late
  cannot_be_made: The message could not be made
  not_reached: The receiving service could not be reached
  answer_lost: Sent, but the answer was lost
  no_answer: Nobody took it after every attempt
  sending_broke: Sending broke off
  not_delivered: Was not delivered
  not_an_address: The address cannot be used
  smtp: The mail server answered {code}
  oauth: The token service answered {code}
  secret_expired: The client secret has expired
  login_refused: The login was refused
  no_login_method: The mail server does not offer this login method
  mailbox_not_opened: The inbox could not be opened
  no_encryption: The connection could not be encrypted
  certificate_not_trusted: The server's certificate has an unknown issuer
  certificate_for_another_name: The server's certificate is for another name
  certificate_expired: The server's certificate has expired
  certificate_unreadable: The certificate in the setting cannot be read
  twilio: The SMS provider answered {code}
  vonage: The SMS provider answered {code}
  provider: The SMS provider reported {code}
  the_process_died_while_trying: The process stopped while trying

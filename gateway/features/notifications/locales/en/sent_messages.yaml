sent_message:
  news_wanted: Link to confirm news subscription
  public_notice_alert: Public notice to a resident
  public_notice_code: Code to confirm water alerts
  public_notice_link: Link to confirm water alerts
  news_post: News article
  digest: Email digest about cases
  reply_unread: Email reply not read
  public_notice: Public notice
  case_given_away: Case transferred to another firm
  case_taken_over: Case taken over
  case_arrived: New case, to staff
  firm_waiting: New firm, to staff
  caseworker_chosen: New case assigned
  cases_given: Several cases assigned
  cases_taken: Cases reassigned to a colleague
  caseworker_replaced: Case reassigned to another caseworker
  enrolment_code: Code to register a mobile number
  enrolment_link: Link to register a mobile number
  firm_address_link: Link to confirm the firm's email address
  firm_confirmation_link: Link to confirm the firm's details
  firm_invitation: Invitation to a firm
  firm_name_approved: Firm's new name approved
  firm_name_refused: Firm's new name rejected
  firm_professions_approved: Firm's new trades approved
  firm_professions_refused: Firm's new trades rejected
  freeze_announced: Notice of a freeze
  freeze_cancelled: Freeze cancelled
  freeze_moved: Freeze changed
  inactivity_warning: Inactive account warning
  inactivity_lock: Unused account locked
  incident_not_taken_over: Colleague did not take over
  incident_taken_over: Incident taken over
  incident_handed_on: Request to take over an incident
  notice_waits: Public notice awaiting release
  shift_rotation_changed: Rotation changed
  shift_given: Shift assigned by someone else
  shift_taken: Shift reassigned to someone else
  shift_unmanned: Shift needs cover
  fallback_phone_removed: Fallback phone removed
  sms_blocked: Blocked on-call phone
  mail_set_aside: Alert that email needs to be read
  mail_paused: Alert that email is paused
  notice_still_waits: Reminder of a public notice awaiting release
  swap_accepted: Shift swap accepted
  swap_declined: Shift swap declined
  incident_page: Emergency alert to the duty officer
  incidents_gathered: Combined alert to the duty officer
  interim_answer: Interim answer
  invitation_code: Invitation code
  lapse_warning: Warning that an approval will lapse
  decision_reminder: Second notice of an unopened decision
  letter_overdue: Notice that a case may be closed
  letter_reminder: Deficiency letter reminder
  login_code: Login code
  messages_for_caseworker: Unread messages, to the caseworker
  messages_for_firm: Unread messages, to the firm
  mobile_code: Code for a new mobile number
  new_application_elsewhere: Another firm must submit a new application
  new_application_to_begin: New application saved as a draft
  password_reset_link: Password reset link
  qualification_refused: Qualification rejected
  qualification_verified: Qualification verified
  registration_code: Code to register a firm
  registration_link: Link to register a firm
  report_received: Status link to the person who reported an emergency
  report_taken: Reply to the person who reported an emergency
  staff_invitation: Staff invitation
  step_up_code: Code to reconfirm identity
  text_answer: Reply to an SMS from the duty officer
  test_alarm: Weekly on-call test alert
  test_alarm_untaken: Test alert not acknowledged
  report_closed: Notice to the reporter that the incident is closed
account_fault:
  title:
    email: Email is paused
    sms: SMS is paused
    call: Calls are failing
    inbox: The portal cannot read its mailbox
    sender: Recipients are rejecting email from the portal
  effect:
    email: Emails will be sent automatically when the fault is fixed. Links that expire in the meantime must be requested again.
    sms: No one is receiving codes by SMS, and the duty officer may not get SMS alerts about incidents. Other messages will be sent automatically when the fault is fixed.
    call: The duty officer may not receive calls. Ask them to monitor incidents in the portal.
    inbox: Email replies stay in the mailbox and will be added to their cases when the fault is fixed.
    sender: The problem is with the sender, not the recipients' addresses. The portal will keep trying for up to three days.
  waiting: "Messages waiting: {number}."
  cause: "The fault started {when}. Cause: {problem}."
  advice: Ask IT operations to check the setting {setting}.
delivery_problem:
  too_late: Not delivered in time
  cannot_be_made: The message could not be generated
  not_reached: The receiving service could not be reached
  answer_lost: Sent, but the response was lost
  no_answer: No answer after all attempts
  sending_broke: Sending was interrupted
  not_delivered: Not delivered
  not_an_address: The address cannot be used
  smtp: The mail server returned {code}
  oauth: The token service returned {code}
  secret_expired: The client secret has expired
  login_refused: The login was refused
  no_login_method: The mail server does not offer this login method
  mailbox_not_opened: The inbox could not be opened
  no_encryption: The connection could not be encrypted
  certificate_not_trusted: The server's certificate has an unknown issuer
  certificate_for_another_name: The server's certificate is for another name
  certificate_expired: The server's certificate has expired
  certificate_unreadable: The certificate in the setting cannot be read
  blocked: The recipient has blocked our SMS with STOP, and must reply START to the same number
  twilio: The SMS provider returned {code}
  vonage: The SMS provider returned {code}
  sveve: The SMS provider returned {code}
  provider: The SMS provider reported {code}
  the_process_died_while_trying: The process stopped during the attempt

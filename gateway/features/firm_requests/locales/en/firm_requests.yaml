requests:
  title: Requests
  none: No requests in the last month. To ask for more time, open the case.
  kind:
    letter: More time to reply
    permit: More time to start
    work: More time to finish
    takeover: Takeover
  state:
    waiting: Awaiting an answer
    granted: Granted
    refused: Refused
    withdrawn: Withdrawn
    expired: Expired
    obsolete: No longer needed
  move:
    letter: 'Reply deadline: from {old} to {new}.'
    permit: 'Deadline for starting: from {old} to {new}.'
    work: "Deadline for reporting completion: from {old} to {new}."
  deadline:
    letter: The reply is due by {day}.
    permit: Work must start by {day}.
    work: "Deadline for reporting completion: {day}."
  on_hold:
    letter: We will not close the case while the request awaits an answer.
    permit: The permit will not lapse while the request awaits an answer.
    work: We send no reminders while the request awaits an answer.
  ask_time: Ask for more time
  until: New deadline
  latest: No later than {day}.
  why_time: Why do you need more time?
  no_time_limit: You cannot ask for more time now. The case has no such deadline, it belongs to another firm, or you have already asked.
  send: Send the request
  withdraw: Withdraw the request
  ask_takeover: Ask to take over a case
  takeover_lead: The firm that has the case has 14 days to answer. You cannot see the case until it has consented.
  number_help: It is in the case's letters, for example VA-2026-000123.
  proof: Address, cadastral number or customer's name
  proof_help: One of them, as written in the case. For example Storgata 1 or 164/123.
  why_takeover: Why are you taking over?
  why_takeover_help: The other firm and the caseworker see what you write.
  takeover_by: '{firm} asks to take over the case.'
  expires: expires on {day}
  answer: Answer the request
  consent_means: If you consent, {firm} takes over the work and sees the case's details at once. You cannot undo this.
  comment: Message to the other firm
  consent: Yes, they can take over
  decline: No, we keep the case
  firm_answers: '{firm} answers this in the portal.'
  staff_title: Requests for more time
  staff_none: No requests for more time are waiting.
  staff_reason: Reason (required for a refusal)
  grant: Grant
  refuse: Refuse
reason:
  time_requested: The applicant has asked for more time. Answer that first.
field:
  not_after_deadline: Choose a day after the current deadline.
  letter_extension_too_long: The deadline can be moved by at most twelve weeks at a time.
  permit_extension_too_long: The deadline can be moved by at most one year at a time.
  work_extension_too_long: Choose a day at most one year ahead.
  why_refused: Explain why the applicant does not get more time.
refusal:
  FirmRequestNotFound: We cannot find the request.
  FirmRequestSettled: The request has been answered or withdrawn, or no longer applies.
  AlreadyRequested: You have already asked for this.
  NoMatchingCase: No open case matches what you entered.
  TooManyTakeovers: The firm has made too many attempts in the last 24 hours.
refusal_detail:
  AlreadyRequested: The request is waiting for an answer, or was refused.
  NoMatchingCase: Check both the case number and the address or name against a letter in the case.
  TooManyTakeovers: Try again in {wait}.
timeline:
  time_requested: The applicant asked for more time
  time_granted: More time was granted
  time_refused: More time was refused
  time_withdrawn: The request for more time was withdrawn
  time_expired: The request for more time expired
  takeover_requested: Another firm asked to take over
  takeover_granted: The firm consented to the takeover
  takeover_refused: The firm declined the takeover
  takeover_withdrawn: The takeover request was withdrawn
  takeover_expired: The takeover request expired
trail:
  did:
    time_requested: More time requested
    time_request_settled: Request for more time settled
    takeover_requested: Takeover requested
    takeover_settled: Takeover request settled
audit:
  fact:
    time_limit: Concerns
    settled: Outcome
  value:
    time_limit:
      letter: Reply deadline
      permit: Deadline for starting
      work: Deadline for reporting completion
    settled:
      granted: Granted
      refused: Refused
      withdrawn: Withdrawn
      expired: Expired
      obsolete: No longer needed
sent_message:
  time_request_answered: Answer about more time
  time_request_ended: Request for more time ended
  takeover_ended: Takeover request ended
  takeover_agreed: Firms agreed on a takeover

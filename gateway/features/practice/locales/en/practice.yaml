practice:
  mark: PRACTICE
  words: Nothing here is real, and no messages are sent.
  enter: Practise at {name}
  title: Practice
  lead: Try out both sides of a case. Your practice session is private and lasts until tonight.
  side:
    contractor: You are now {name} at the firm {firm}.
    operator: You are now {name} at the utility.
  switch:
    contractor: Switch to the utility
    operator: Switch to the firm
  who:
    contractor: The firm
    operator: The utility
  tasks: Follow a case from start to finish
  coming: We are preparing the cases. This takes a few seconds.
  open: Open the case
  done: Done
  task:
    submit: Submit a plumber's notice
    assign: Assign the case to yourself
    request_information: Ask for missing information
    supplement: Reply to the deficiency letter
    accept_notice: Accept the notice
    deliver_completion: Report completion
    deliver_item: Upload the documentation
    approve_documentation: Approve the documentation
  how:
    submit: The draft is filled in, with attachments. Check it and choose “{button}”.
    assign: Choose “{button}” on the case.
    request_information: Choose “{button}”, and ask for anything, such as where the meter will be.
    supplement: Choose “{button}”. A short reply is enough.
    accept_notice: Choose “{first}”, then “{button}”. The work can then start.
    deliver_completion: Choose “{button}”.
    deliver_item: Choose “{button}”. Write something about the meter, or add a photo.
    approve_documentation: Choose “{button}”. This completes the case.
  all_done: The case is finished
  all_done_words: You have completed every step on both sides. There is more to try below.
  more: Try more
  try_cases: View cases at every stage, and provide missing information
  try_report: Report a water leak to the duty centre
  try_queue: Process waiting cases, and decide on a colleague's proposal
  try_orders: Schedule the orders
  try_duty: Go on call and handle a reported leak
  try_colleague: Switch to your colleague to decide on your own proposals
  nobody_comes: This is practice. No crew will be sent
  ring_if_meant: If the leak is real, call {phone}.
  messages: Messages that would have been sent
  messages_words: These are the SMS messages, emails and calls the portal would have sent. None were actually sent.
  earlier: Earlier messages
  no_messages: No messages yet.
  anew: Start again
  anew_words: Everything you have done here will be deleted and the cases reset.
  leave: Back to the portal
practices:
  title: Practice
  lead: Anyone with an account can practise in their own copy of the portal. Practice sessions are deleted every night.
  going_on:
    one: '{count} person is practising now.'
    other: '{count} people are practising now.'
  end_words: Everyone who is practising will start again next time.
  end: End all practice sessions
security:
  method:
    practice: Practice login
refusal:
  NoTraining: No practice utility is available here.
  NotPractising: This is only available in practice mode.
  TooManyPractices: You have restarted too many times.
refusal_detail:
  TooManyPractices: Your practice session is unchanged. You can start again in {wait}.
trail:
  did:
    practices_ended: Ended all practice sessions
    practice_erased: Deleted a practice session

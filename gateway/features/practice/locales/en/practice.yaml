practice:
  mark: PRACTICE
  words: Nothing here is real, and nothing is sent out.
  enter: Practise at {name}
  title: Practice
  lead: Here you try both sides of a case. The practice is your own, nobody else sees it. It lasts until tonight.
  side:
    contractor: You are now {name} of the firm {firm}.
    operator: You are now {name} at the utility.
  switch:
    contractor: Change to the utility
    operator: Change to the firm
  who:
    contractor: The firm
    operator: The utility
  tasks: Follow a case from start to end
  coming: We are getting the cases ready. It takes some seconds.
  open: Open the case
  done: Done
  task:
    submit: Send in a plumbing notice
    assign: Take the case
    request_information: Ask for something that is missing
    supplement: Answer the deficiency letter
    accept_notice: Take note of the notice
    deliver_completion: Report the work done
    deliver_item: Deliver the documentation
    approve_documentation: Approve the documentation
  how:
    submit: The draft is filled in, with attachments. Look it over, and choose “{button}”.
    assign: Choose “{button}” on the case.
    request_information: Choose “{button}”, and ask for anything, such as where the meter will be.
    supplement: Choose “{button}”. A short answer will do.
    accept_notice: Choose “{first}”, and then “{button}”. The work may begin.
    deliver_completion: Choose “{button}”.
    deliver_item: Choose “{button}”. Write something about the meter, or add a photo.
    approve_documentation: Choose “{button}”. That ends the case.
  all_done: The case is finished
  all_done_words: You have been through all of it, on both sides. There is more to try below.
  more: Try more
  try_cases: See cases in every state, and answer what is missing
  try_report: Report a water leak to the duty centre
  try_queue: Handle the cases that wait, and decide what a colleague has proposed
  try_orders: Plan the orders
  try_duty: Be on duty, a leak has been reported
  try_colleague: Become your colleague, who decides what you propose yourself
  nobody_comes: This is practice, and nobody will come
  ring_if_meant: If the leak is real, call {phone}.
  messages: This would have been sent
  messages_words: This is what texts, e-mails and calls would have been like. None of them has gone out.
  earlier: Earlier messages
  no_messages: No messages yet.
  anew: Begin anew
  anew_words: All you have done here goes, and the cases are as when you came.
  leave: Back to the portal
practices:
  title: Practice
  lead: Everybody with an account can practise in a portal of their own. Each practice is erased at night.
  going_on:
    one: '{count} person is practising now.'
    other: '{count} people are practising now.'
  end_words: Everybody who practises begins anew when they come back.
  end: End all practices
security:
  method:
    practice: Way into practice
refusal:
  NoTraining: There is no utility to practise at here.
  NotPractising: This is only there while you practise.
  TooManyPractices: You have begun anew many times.
refusal_detail:
  TooManyPractices: Your practice is as it was. You can begin anew in {wait}.
trail:
  did:
    practices_ended: Ended all practices
    practice_erased: Erased a practice

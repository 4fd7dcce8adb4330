action:
  accept_notice: Take note
  deliver_item: Deliver documentation
  check_item: Check documentation
  deliver_completion: Report the work done
  deliver_final_documentation: Send the documentation
  return_documentation: Return the documentation
  approve_documentation: Approve the documentation
  order_work: Order work
timeline:
  accept_notice: The notice is taken note of
  deliver_item: Documentation delivered
  take_back_file: File taken back
  check_item: Documentation checked
  deliver_completion: The work is reported done
  deliver_final_documentation: All documentation is sent
  return_documentation: The documentation is returned
  approve_documentation: The documentation is approved
  remind_of_documentation: Reminder of documentation
  order_work: Work ordered
  order_change: Order changed
  order_cancel: Order cancelled
  order_report_told: Those affected have been told
  order_accept: Order confirmed
  order_move: Order has a new time
  order_reject: Order rejected
  order_start: The crew is there
  order_complete: Ordered work is done
  order_postpone: Order postponed
  order_wasted_trip: Wasted trip
  order_report_fault: 'Inspection: not in order'
  order_reopen: Ordered work is not done after all
  order_route: The order has gone to another zone
reason:
  no_time: Give the order a time first.
  no_crew: Choose a crew under “Give another time” first.
  too_late_to_undo: It is more than a day ago.
  followed: Something has happened since, so it cannot be undone.
  nobody_to_tell: You are not to tell anybody for this order.
  no_inspection: Only an inspection can be in order or not.
  not_approved: The part is not approved.
  order_first: Order the work on the public network first.
  work_was_done: The work has been done, so the notice must be sent in.
  no_work: No work follows from this type of case.
  water_is_on: The water is on, or somebody is to turn it on.
  documentation_sent: The documentation is sent.
  looked_at: We have looked at the part, or are doing so. Deliver another file instead.
  documentation_incomplete: Documentation or conditions are missing.
  change_too_late: It is too late to change this. Call the zone.
refusal:
  NoSuchItem: The documentation has no such part.
  EmptyDelivery: Attach a file, or write a few words.
  ReasonMissing: Say why.
  DateAhead: The date cannot lie ahead.
  DocumentationIncomplete: Something is missing before this can be done.
  OrderNotFound: We cannot find the order.
  KindNotOffered: This cannot be ordered in this case.
  OrderTooLate: It is too late to order for that day.
  WindowTaken: That time is taken.
  OrderMoved: The order has got another time since you opened the page.
  NoWorkThatDay: We cannot come then.
  PlansChanged: Send revised plans first. Order when they are approved.
  AnswerMissing: Something is missing in the order.
  ChangeTooLate: It is too late to change the order. Call the zone.
  NoSuchCrew: The zone has no such crew.
refusal_detail:
  WindowTaken: Choose another time.
  OrderMoved: The new time stands at the top. Look it over, and choose again.
  OrderTooLate: Choose one of the days below.
field:
  water_still_off: Say whether the water is on again.
  water_stays_off: The water is off here, and nobody else is to turn it on. Say what is agreed, and tick that the order is to be rejected anyway.
  no_time_chosen: Choose when we are to come.
  who_turns_on: The water is off. Who turns it on? Write it, and tick that the order is to be cancelled anyway.
  orders_stand: Say whether the orders are to be cancelled.
  choose_another_time: Choose another time.
  only_with_shut_off: Choose this only when the water is to be shut off.
  trench_not_in_order: The inspection found something wrong. Order a new inspection, or write what you have put right.
  phone_missing: Write the mobile number too, so that the crew can ring.
  several_firms: Several firms fit. Choose one below.
  after_turn_on: The water is to be turned on before that day. Move that order first.
  before_shut_off: The water is shut off before it is turned on. Choose a later day.
  no_approved_firm: We have no approved firm with this number.
  no_such_case: We find no case with this number.
  before_case: That day is before the case began. Check month and year.
  date_ahead: Choose today or an earlier day.
  no_work_that_day: Choose another day.
  no_such_window: Choose one of the times shown.
  what_to_correct: Say what must be corrected.
  why_not_needed: Say why it is not needed.
  no_such_crew: Choose one of the crews of the zone.
  crew_repeated: Two crews of one zone cannot have the same code.
  three_parts: Write zone, code and name on each line, with commas between.
  hours_backwards: It must end after it begins.
freeze:
  blocks:
    orders: orders of work
trail:
  did:
    notice_accepted: Notice taken note of
    item_delivered: Part of the documentation delivered
    file_taken_back: File of the documentation taken back
    item_checked: Part of the documentation checked
    completion_reported: Work reported done
    documentation_delivered: Documentation sent
    documentation_returned: Documentation returned
    documentation_approved: Documentation approved
    documentation_reminded: Reminded of documentation
    urgent_order_registered: Urgent order registered
    order_placed: Work ordered
    order_planned: Order planned
    order_rejected: Order rejected
    order_postponed: Order postponed
    order_cancelled: Order cancelled
    order_progressed: Order updated
    order_reopened: Order not done after all
    order_routed: Order gone to another zone
    order_rules_set: Rules for orders changed
sent_message:
  documentation_kept: Documentation to keep
  order_called_off: Order called off
  turn_on_cancelled: Water is off, and turning it on cancelled
  order_to_tell_anew: Those affected must be told again
  order_changed: New time for an order
  documentation_overdue: Notice of missing documentation
  order_moved: Order has a new time
  turn_on_missing: Water is off
  turn_on_rejected: Water is still off
  order_wasted: Crew came in vain
  order_done: Ordered work is done
  inspection_passed: Inspection in order
  inspection_failed: Inspection not in order
  inspection_taken_back: The result of an inspection does not count
  part_returned: Documentation must be corrected
  part_delivered_anew: Documentation delivered again
  documentation_reminder: Reminder of documentation
  documentation_late: Notice of late documentation
way:
  step:
    sent: Sent in
    handled: Handled
    decided: Decided
    work: Work
    finished: Finished
  title: The case from start to end
  done: done
  now: now
work:
  wait_for_us: We come at the agreed time. Wait with what needs us to have been there.
  title: The work
  ready: Approved – ready to start
  under_way: The work is under way
  order_first: 'The case is approved. Before you start, order: {work}.'
  manholes: 'Manholes in the survey: {count}. Each of them needs a manhole card.'
  papers_missing: The work is reported done. Documentation is missing.
  papers_unsent: Everything is delivered. Send the documentation to be checked.
  papers_missing_staff: The firm is to deliver the rest of the documentation.
  start: Report the start
  start_earlier: Did you begin on an earlier day?
  started_on: When did the work begin?
  report_started: Report when it began
  done: The work is done
  done_words: Documentation that is missing can follow.
  completed_on: When was the work done?
  differs: Was anything built otherwise than approved?
  differs_help: Say what, or leave it empty.
  mended: The inspection found something wrong. What have you put right?
  mended_help: If the trench is still open, order a new inspection instead.
  keep_open: Do not fill in the trench before we have looked at it again.
  inspect_again: Order a new inspection
  report_done: Report done
  orders_stand: 'You have ordered this, and we have not done it yet: {what}. Is it to be cancelled?'
  orders_cancel: Yes, cancel it
  orders_keep: No, we need it all the same
  papers: Documentation
  papers_of:
    one: '{done} of one part is delivered.'
    other: '{done} of {count} parts are delivered.'
  papers_open: Deliver documentation
  papers_see: See the documentation
  papers_lead: This must be in order before the case can end. Deliver a little at a time, also from the trench.
  papers_due: To be delivered {due}.
  optional: Only if relevant
  condition: Condition of the decision
  note: Remark
  deliver: Deliver
  take_back: Take back
  deliver_other: Other files or a note
  taken_at: When were the photos taken?
  taken: Taken {when}
  send_all: Send the documentation to be checked
  all_in: Everything is delivered.
  returned_why: 'Must be corrected: {reason}'
  approve_item: Approve
  return_item: Must be corrected
  undo_item: Undo “Approve”
  mend: Something must be put right. See what it is under “The work”.
  mend_staff: The firm is to put something right.
  look_again: We are looking at what you delivered again. If the trench is open, wait before you fill it in.
  look_again_staff: The firm has delivered something again. Look at it under “Documentation”.
  check_reason: What must be corrected, or why is it not needed?
  approve_all_words: What was delivered is approved. The case is closed, and the firm is told.
  return_all_words: The firm is told of the parts you have marked "Must be corrected".
  return_first: Mark the parts that must be put right first.
  not_delivered:
    one: One part has not been delivered
    other: '{count} parts have not been delivered'
  accept_words: The notice is in order. The firm is told.
  item:
    missing: Missing
    delivered: Delivered
    returned: Must be corrected
    approved: Approved
photos:
  take: Take photo
  choose: Choose photos
  with_place: Include where the photos were taken
  no_place: Could not get the position. The photos are delivered without it.
  no_photo: Only photos can be added here.
  kept: Kept on the phone. It is sent when you have coverage.
  sending: Being sent
  delivered: Delivered
  with_report: Sent when the report has got through.
  label: Photo
  send: Send the photo
  full: There is no room on the phone. Make room, and take the photo again.
  waiting: 'Photos on the phone that are not delivered yet:'
  log_in: 'Photos on the phone that wait for you to log in:'
draft:
  work_was_done: The utility has registered urgent order {order} for you. Complete and send in this notice as soon as the work is safe.
  work_was_done_in_incident: You worked in an emergency. Complete and send in this notice, with documentation of what was built.
catalogue:
  after: When the case is approved
  after_orders: Work on the public network is ordered from the case.
  after_orders_link: What can be ordered
  after_papers: 'Documentation due within {weeks} weeks after the work is done:'
offline:
  title: You are offline
  words: The page comes when you have coverage again. Photos and text kept on the phone are safe.

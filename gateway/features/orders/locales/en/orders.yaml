orders:
  title: Orders
  new: Order work
  new_shut_off: Order a shut-off
  new_lead: Only the utility's crews can work on the public network. Choose what you need.
  none: No orders.
  when: Which day should we come?
  time: Time
  taken: taken
  first_free: first available
  no_days: No time slots are available in the coming weeks. Call the zone.
  description: What needs to be done?
  description_help: For example which valve, manhole or pipe.
  dimension: Size and material
  dimension_help: For example 32 mm PE.
  on_site: Who will meet us on site?
  on_site_help: Name and mobile number.
  plans_changed: Have the plans changed? Submit revised plans
  permit: Has the permit to start work been granted?
  fee: Has the connection fee been paid?
  answer_yes: 'Yes'
  answer_not_needed: Not needed
  affected: Who will be without water?
  affected_help: Enter the addresses, and mention any vulnerable customers, such as a nursing home or nursery.
  told_by: Who will notify them?
  utility_notifies: The utility notifies the neighbours
  told_by_firm: The firm
  told_by_utility: The utility
  plans: Are you following the approved plan?
  details: Area and changed plans
  plans_yes: 'Yes'
  plans_no: No, the plan has changed
  urgent: Cannot wait
  urgent_words: If water is leaking now, call {phone}. Urgent orders take priority over everything else, even when submissions are closed. Describe what needs to be done.
  urgent_tick: This is an urgent order
  send: Submit order
  number: Order {number}
  unplanned: Time to be agreed
  crew: Crew
  change_until: Make any changes by {when}.
  cancel_free:
    one: You can cancel for free until {at} on the working day before.
    other: You can cancel for free until {at}, {count} working days before.
  change_until_passed: It is too late to change the order here. Call the zone if you need to make a change.
  log: History
  in_order: Passed
  undo_inspection: Undo result
  reason: Reason
  reason_told: The firm can see this.
  message: Message to the firm
  day: Day
  from: From
  to: To
  any_crew: First available
  week: Week {week}
  before: Previous week
  after: Next week
  this_week: This week
  zone: Zone
  all_zones: All zones
  waiting: Waiting for you
  waiting_none: No orders are waiting.
  week_none: No orders this week.
  water_off: The water is off here
  register_turn_on: Register a turn-on
  urgent_turn_on: "To turn the water back on at one of these places, open its shut-off:"
  water_off_help: No time is set for turning it back on. Arrange this with the firm.
  turn_on_follows: The turn-on is confirmed and moved with the shut-off. If it is still waiting afterwards, open it.
  no_crew: No crew
  day_off: Non-working day
  free: Available
  drag: Drag an order to another crew or day, or open it and choose a new time.
  not_moved: The order was not moved. Try again.
  wasted:
    one: One wasted trip
    other: '{count} wasted trips'
  rules: Ordering rules
  rules_lead: Deadlines, time slots and crews. Orders that are already scheduled keep their time.
  rule_offered: Can be ordered
  rule_days: Working days' notice
  rule_cutoff: Cut-off time
  rule_change: Working days' notice to change or cancel
  rule_windows: Time slots
  rule_windows_help: One per line, for example 08:00-10:00.
  closed: Closed days
  closed_help: Days when no crews go out, other than weekends and public holidays. One date per line, for example 2027-05-14.
  crews: Crews
  crews_help: "One crew per line: zone, code, name. For example: centre, 1, Crew 1. A zone without crews accepts all orders and schedules them manually."
  urgent_new: Register urgent work
  urgent_new_lead: Use this when a firm calls and the work cannot wait. The firm submits its notice afterwards.
  urgent_orgnr: Firm
  urgent_which: Which firm?
  urgent_orgnr_help: Name or organisation number. The firm must be approved.
  urgent_place: Where is it?
  urgent_kind: What is needed?
  urgent_any_zone: Not known
  urgent_send: Register order
  urgent_anyway: Send a crew anyway
  urgent_anyway_words: We cannot place an order for a firm that is not approved. The crew will be sent to an incident with the details you have entered. An approved plumbing firm must submit the notice afterwards. Explain this to the caller.
  urgent_send_crew: Send a crew without an order
  not_applied: The firm has not submitted its notice yet
  in_catalogue: The utility does the work on the public network. You order it from the case once it is approved.
  lead:
    one: Order by {at} on the previous working day.
    other: 'Order {count} working days ahead, by {at}.'
  early: This order is for {day}. Is it the right order?
  turn_on_missing: The water is off, and there is no order to turn it back on.
  turn_on_call: Call {phone} when you need the water turned back on.
  turn_on_too: The water is not turned back on automatically.
  turn_on_order: Order the water to be turned back on
  turn_on_when: When should the water be turned back on?
  turn_on_first: The water cannot be turned on before it is shut off.
  turn_on_ordered: The water is turned back on
  turn_on_later: We will order it later
  again: Order again
  told_wrong_time: Those affected were given the wrong time. Notify them again.
  missed: The time passed before the order was confirmed. It needs a new time.
  new_time_untold: Those affected have not been notified of the new time.
  urgent_sent: The duty officer has been alerted and will call you. If you do not get a call soon, call {phone}.
  save: Save
  status:
    sent: Awaiting confirmation
    accepted: Confirmed
    planned: Scheduled
    told: Those affected notified
    started: In progress
    done: Done
    not_in_order: Failed inspection
    rejected: Rejected
    cancelled: Cancelled
    postponed: Postponed
  action:
    place: Ordered
    change: Choose another time
    cancel: Cancel order
    report_told: Those affected have been notified
    accept: Confirm the time
    move: Reschedule
    reject: Reject
    start: We are on site
    complete: Done
    report_fault: Failed inspection
    reopen: Undo “Done”
    postpone: Postpone
    wasted_trip: Wasted trip
  urgent_call: Nobody is paged about this order. Call {phone} now.
  move_and_tell: "Move and notify"

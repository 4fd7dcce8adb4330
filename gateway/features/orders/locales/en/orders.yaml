orders:
  title: Orders
  new: Order work
  new_lead: Only the utility's people work on the public network. Choose what you need.
  none: No orders.
  when: When shall we come?
  when_help: These times are free now. You get a text message when the time is confirmed.
  order_by: Order by {when}
  taken: taken
  first_free: first free
  more_days: More days
  no_days: No free times in the coming weeks. Call the zone.
  description: What is to be done?
  description_help: For example which valve, manhole or pipe.
  dimension: Dimension and material
  dimension_help: For example 32 mm PE.
  on_site: Who meets us there?
  on_site_help: Name and mobile number.
  plans_changed: Have the plans changed? Send revised plans
  permit: Is the permit to start building given?
  fee: Is the connection fee paid?
  answer_yes: 'Yes'
  answer_not_needed: Not needed
  affected: Who loses their water?
  affected_help: Write addresses, and say if anybody is vulnerable, such as a nursing home or kindergarten.
  told_by: Who tells them?
  told_by_firm: The firm
  told_by_utility: The utility
  plans: Do you build as the approved plan says?
  plans_yes: 'Yes'
  plans_no: No, the plan has changed
  urgent: Cannot wait
  urgent_words: If water is running now, call {phone}. An urgent order goes before everything else, also when intake is closed. Write what is to be done.
  urgent_tick: This is an urgent order
  send: Send the order
  number: Order {number}
  unplanned: Time to be agreed
  crew: Crew
  change_until: Can be changed by {when}.
  change_until_passed: It is too late to change the order here. Call the zone if something must change.
  log: What has happened
  in_order: In order
  undo_inspection: Undo the result
  reason: Reason
  reason_told: The firm reads it.
  message: Message to the firm
  day: Day
  from: From
  to: To
  any_crew: The first that is free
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
  water_off_help: Nobody has ordered it on again. Agree on it with the firm.
  reject_anyway: Reject anyway
  no_crew: No crew
  day_off: Day off
  free: Free
  drag: Drag an order to another crew or day, or open it and choose a new time.
  not_moved: The order was not moved. Try again.
  wasted:
    one: One wasted trip
    other: '{count} wasted trips'
  rules: Rules for orders
  rules_lead: Deadlines, times and crews. Orders that have a time keep it.
  rule_offered: Can be ordered
  rule_days: Working days before
  rule_cutoff: By the hour
  rule_change: 'Change and cancellation: working days before'
  rule_windows: Times
  rule_windows_help: One a line, for example 08:00-10:00.
  closed: Closed days
  closed_help: Days besides weekends and holidays when nobody goes out. One date a line, for example 2027-05-14.
  crews: Crews
  crews_help: 'One crew a line: zone, code, name. For example: centre, 1, Crew 1. A zone without crews takes all orders and plans by hand.'
  urgent_new: Register urgent work
  urgent_new_lead: When a firm calls and the work cannot wait. The firm sends in its notice afterwards.
  urgent_orgnr: Firm
  urgent_which: Which firm?
  urgent_orgnr_help: Name or organisation number. The firm must be approved.
  urgent_place: Where is it?
  urgent_kind: What is needed?
  urgent_any_zone: Not known
  urgent_send: Register the order
  urgent_anyway: Send a crew anyway
  urgent_anyway_words: We cannot order in the name of a firm that is not approved. The crew goes out on an incident with what you have written. An approved plumbing firm must send in the notice afterwards. Tell whoever is calling.
  urgent_send_crew: Send a crew without an order
  not_applied: The firm has not sent in its notice yet
  in_catalogue: The utility does the work on the public network. You order it from the case once it is approved.
  lead:
    one: Order the working day before, by {at}.
    other: 'Order {count} working days ahead, by {at}.'
  early: 'The order is for {day} – is it the right one?'
  turn_on_missing: The water is off, and nobody has ordered it on again.
  turn_on_call: 'Call {phone} when it is to be on again.'
  turn_on_too: The water is not turned on by itself.
  turn_on_order: Order when it is to be turned on again
  turn_on_when: When is the water to be on again?
  turn_on_when_help: If you do not know yet, you can order it later from the case.
  turn_on_later: We will order it later
  again: Order again
  told_wrong_time: Those affected have been told the wrong time. Tell them again.
  new_time_untold: Those affected have not been told of the new time.
  cancel_anyway: Cancel anyway
  urgent_sent: 'The duty officer has been alerted and will call you. If you hear nothing soon, call {phone}.'
  save: Save
  status:
    sent: Waiting to be confirmed
    accepted: Confirmed
    planned: Planned
    told: Those affected are told
    started: Under way
    done: Done
    not_in_order: Not in order
    rejected: Rejected
    cancelled: Cancelled
    postponed: Postponed
  action:
    place: Ordered
    change: Choose another time
    cancel: Cancel the order
    report_told: Those affected are told
    accept: Confirm the time
    move: Give another time
    reject: Reject
    start: We are there
    complete: Done
    report_fault: Not in order
    reopen: Undo “Done”
    postpone: Postpone
    wasted_trip: Wasted trip

repair:
  new: Give notice of a repair order
  lead: The owner first gets an advance notice, with time to comment.
  kind: The order concerns
  kinds:
    leak: A leak
    separation: Separation
    meter: A water meter
    separator: A separator
    other: Something else
  description: What is wrong?
  description_help: This text is in the letter to the owner.
  respond_by: Deadline for comments
  name: The owner's name
  link_too: Fill in below if the owner should also get a link.
  send_notice: Give advance notice
  incident: Following incident {reference}.
  water_off: The water is off until the fault is repaired. Only the utility may turn it on again.
  issue: Write the order
  again: New order with a new deadline
  text: What must be done, and why?
  legal_basis: Legal basis
  repair_by: Deadline for the repair
  send_order: Issue the order
  list: Repair orders
  list_ended: Ended repair orders
  none: No repair orders here.
  stage: Stage
  due: Deadline
  responsible: Responsible
  heading:
    advance_notice: Advance notice is given
    ordered: The order is issued
    overdue: The repair is overdue
    fulfilled: The order is fulfilled
    revoked: Revoked and closed
  next:
    advance_notice: An approver can issue the order. The case is in the queue once the deadline has passed.
    ordered: The case closes when you accept the plumber's notice.
    overdue: Follow up the owner. An approver can issue a new order with a new deadline.
    fulfilled: It reopens if you undo the acceptance of the notice.
    revoked: The owner need do nothing.
  accepted_notice: Accepted notice {number}
  appeal_body: Appeal body
  appeal_body_help: It follows from the legal basis. Under chapter 15A of the pollution regulations, it is the county governor.
  bodies:
    municipal: The municipality's appeals board
    county_governor: The county governor
  look_up: Find a repair order
  look_up_lead: See what the order demands, and its deadline.
  look_up_first: See what the order demands, and have its number and property filled in
  look_up_instead: Is it the number of a repair order? Find the order
  number: Case number of the order
  number_help: At the top of the letter to the owner.
  address: Address
  address_help: Street and house number, or a cadastral number such as 164/123.
  show: Show the order
  report: Report the completed work
  shielded: The text is shielded. Ask the owner for the letter.
  notice:
    will_fulfil: Once the notice is accepted, the order {number} is fulfilled.
    already: Another notice has already fulfilled the order {number}.
    fulfils: The order {number} is fulfilled.
    fulfils_none: The notice has fulfilled no order.
    unknown: The number matches no open order at the address. Check the owner's letter, and write to us if the number or address is wrong.
    open: Open the order
stage:
  advance_notice: Advance notice
  ordered: Ordered
  overdue: Overdue
  appealed: Appealed
  fulfilled: Fulfilled
  revoked: Revoked
  not_accepted: Closed, not accepted
action:
  issue_repair_order: Issue the order
outcome:
  order: Repair order
reason:
  fulfilled: The order is fulfilled. Undo the acceptance of the notice instead.
objections:
  kind:
    order_unknown: The number matches no open order at the address. No order will be fulfilled
    order_guessed: The number is wrong or missing. Accepting fulfils the only order that fits
field:
  order_unknown: The notice fulfils no order. Ask for the right number and address, or confirm.
  order_guessed: The number is wrong or missing. Check that the case shows the right order, and confirm.
  order_number_unknown: We have no open order numbered {value} at this address. Check the owner's letter.
  repair_order_not_found: We found no order with this number at this address. Check the owner's letter.

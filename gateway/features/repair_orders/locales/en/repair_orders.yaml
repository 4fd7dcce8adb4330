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
  approver_orders: An approver can issue the order. The case enters the queue when the deadline has passed.
  closes: The case closes when the plumber's notice is accepted.
  incident: Following incident {reference}.
  issue: Write the order
  again: New order with a new deadline
  text: What must be done, and why?
  legal_basis: Legal basis
  repair_by: Deadline for the repair
  early: The deadline for comments has not passed
  early_reason: The owner has commented, or the case cannot wait
  send_order: Issue the order

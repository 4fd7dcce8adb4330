register_case:
  title: Register an application
  lead: For applications that came on paper, by e-mail or from a private person.
  scan_next: You attach the application itself on the next page.
  channel: How did it come?
  channels:
    paper: On paper
    email: By e-mail
    in_person: In person
  received_help: The deadline counts from this day.
  name: The applicant's name
  postal_address: Postal address
  postal_help: Separate the lines with commas.
  place: The property's address
  cadastral: Cadastral number
  cadastral_help: Needed if we cannot find the address. For example 4601-164/123.
  answers: Answers from the application
  submit: Register the case
  attach: Attach a firm to the case
  by_post: "The portal does not send this case's letters. Open them under Documents, and send them by post or e-mail to:"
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
field:
  received_on_range: Choose today or a day in the past year.
  deadline_range: Choose a day from tomorrow to three years ahead.
  owner_may_comment: The owner may still comment. Wait, or tick the box.
  property_not_found: "We did not find one single property. Check the address, or enter the cadastral number like this: 4601-164/123."
timeline:
  register: Registered by the utility
  send_advance_notice: Advance notice given
  issue_repair_order: Repair order issued
  close_repair_order: The repair order is closed
documents:
  letter:
    advance_notice: Advance notice
    repair_order: Repair order
wording:
  letter:
    advance_notice: Advance notice of a repair order
    repair_order: Repair order
modules:
  name:
    staff_cases: Applications on paper
    repair_orders: Repair orders
  about:
    staff_cases: Staff register applications that came outside the portal.
    repair_orders: Advance notices and orders to repair.

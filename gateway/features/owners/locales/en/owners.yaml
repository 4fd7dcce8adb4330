owner:
  types: Confirmation by the owner
  types_lead: The owner confirms the application by a link, and gets the decision.
  types_choose: Case types that the owner must confirm
  applies: "{firm} has sent this case to {utility} on your behalf."
  about: The case concerns
  no_fee: The portal lists no price for the case.
  other_costs: The firm's work and other municipal fees are not included.
  authority: Confirm if you are the owner, and {firm} may apply for you.
  confirm: Yes, I confirm
  proves: The confirmation shows access to the phone or mailbox. It does not prove identity.
  thanks: Thank you, you have confirmed. You can follow the case here.
  object: I object
  reason: What do you disagree with?
  reason_help: Both we and the firm can read what you write.
  send_objection: Send the objection
  objection_sent: We have received your objection.
  advance: We are considering ordering a repair. You can comment until the deadline.
  get_plumber: Give the case number to your plumber, who reports to us when the work is done.
  shielded: The text is restricted and is not shown by link. Please contact us.
  conditions: Conditions
  appeal_by: You can appeal within {weeks} weeks of receiving the decision
  appeal_how: Write to us with what you want changed, and why. You can ask to see the documents, and to have the decision deferred until the appeal is decided.
  appeal_body: "Appeal body: {body}."
  state:
    waiting: The owner has not confirmed
    confirmed: The owner has confirmed
    signed: The owner's signature is uploaded
    objected: The owner objects
    informed: Link to the owner
  sent_to: Links go to {contact}.
  ask: The case needs the owner's confirmation. No link has been sent yet.
  by_link: By link
  new_link: New link
  mobile: The owner's mobile
  email: The owner's e-mail
  email_help: Used if the mobile field is empty.
  send: Send the owner a link
  by_signature: By signature
  signature: Signed authority, as a photo or PDF
  send_signature: Send the authority
refusal:
  OwnerLinkInvalid: The link no longer works. Contact us for a new one.
field:
  owner_links_spent: You have sent five links. Upload a signature, or write to us.
  owner_waiting: The owner has not confirmed. Wait, or confirm that you will proceed.
  owner_objected: The owner objects. Read the objection in the case, and confirm.
objections:
  kind:
    owner_waiting: The owner has not confirmed
    owner_objected: Objection from the owner
timeline:
  send_owner_link: Link sent to the owner
  owner_confirmed: The owner confirmed
  owner_objected: Objection from the owner
  owner_signed: Signed authority delivered
modules:
  name:
    owner_links: Links to the owner
  about:
    owner_links: The owner confirms applications and reads decisions without an account.
sent_message:
  owner_asked: The owner is asked to confirm
  owner_informed: Decision or notice to the owner
  owner_objected: The owner's objection, to the firm
  owner_objected_staff: The owner's objection, to the caseworker

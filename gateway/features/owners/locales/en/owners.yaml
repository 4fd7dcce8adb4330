owner:
  types: Confirmation by the owner
  types_lead: The owner confirms the application by a link, and gets the decision.
  types_choose: Case types that the owner must confirm
  applies: The responsible firm is {firm}.
  about: The case concerns
  no_fee: No fee for handling the case.
  other_costs: The firm's work and other municipal fees are not included.
  authority: Confirm if you are the owner, and {firm} may submit this case for you.
  confirm: Yes, I confirm
  proves: The confirmation shows access to the phone or mailbox. It does not prove identity.
  thanks: Thank you, you have confirmed. You can follow the case here.
  object: I object
  reason: What do you disagree with?
  reason_help: Both we and the firm can read what you write.
  send_objection: Send the objection
  objection_sent: We have your answer.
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
  sent_to: The latest link was sent on {day} to {contact}.
  by_link: By link
  new_link: New link
  mobile: The owner's mobile
  email: The owner's e-mail
  email_help: Used if the mobile field is empty.
  send: Send the owner a link
  by_signature: By signature
  signature: Signed authority, as a photo or PDF
  send_signature: Send the authority
  work: The work, as described
  answer_by: Please answer by {day}.
  signed_for_you: "{firm} has submitted an authority with your signature."
  comment: I want to comment
  comment_text: What should we know?
  send_comment: Send the comment
  next:
    handling: We are handling the case. You will get another message when it is decided.
    approved: The case is approved. The firm must follow the decision and any conditions.
    accepted: We have accepted the notice. You need not reply.
    refused: The case is not approved. Ask the firm what must change, or appeal the decision.
    statement: We have given a statement. It is advice, not a permit.
    completed: The work is reported as completed, and the case is closed. Keep the completion letter.
    closed: The case is closed, and nothing is approved.
    withdrawn: The case is withdrawn, and we will not handle it.
    lapsed: The permit has lapsed because the work did not start in time. A new application is needed.
    advance_notice: We are considering a repair order, and you can comment first. If you repair the fault now, give the case number to the plumber, who reports to us.
    ordered: Have the fault repaired by the deadline. Give the case number to the plumber, who reports to us when the work is done.
    overdue: The deadline has passed, and the order still applies. Have the fault repaired, and contact us.
    fulfilled: The order is fulfilled. We have accepted the notice of the work, and you need do nothing more.
    revoked: The notice or order no longer applies. You need do nothing.
    repaired: We have accepted the notice that the fault is repaired, and will issue no order. You need do nothing more.
  is_closed: The case is closed.
  under_appeal: The decision is under appeal. It applies until the appeal is decided, unless we have said otherwise.
  order_stands: The repair order {number} still applies, with the deadline {day}.
  order_announced: The advance notice {number} still applies.
  order_fulfilled: The repair order {number} is fulfilled.
  contact: Questions or appeals
  answers: The owner's answers
  answered:
    confirmed: Confirmed for {firm}
    signed: Authority submitted by {firm}
    objected: Objection
  void:
    changed: It does not count now, because the firm, owner, property or work has changed.
    other_recipient: It does not count now, because the link goes to another recipient.
    file_pending: It counts once the file has been inspected.
    file_rejected: It does not count, because the file was rejected. Upload another.
  task:
    waiting: The owner confirms through a link. You can instead upload a signed authority.
    objected: Talk to the owner. If you agree, the owner can confirm with the link. If not, withdraw the case or write to us.
  not_sent: The owner has no working link.
  cannot_confirm: Something in the case is shielded, so we cannot show what you would confirm. Give the firm a signed authority, or contact us.
  appeal_upheld: The appeal is decided, and the decision remains in force. Contact us if you have not received the reasons.
  appeal_rejected: The appeal was rejected, and the decision remains in force. Contact us if you have not received the reasons.
  refused_finally: The case is not approved. Ask the firm what must change.
  correction_ends_link: If you correct the name or the property, the owner's link may end. In that case, send a new one from the case.
  answers_spent: You cannot answer again here. Contact us if you want to add anything.
  to_customer: Send to the customer
  to_customer_help: The recipient gets a link to the decision and the letters, and another when the completion letter comes.
  asked_again: The case has changed since you confirmed. Check the firm, the property and the work, and answer again.
  letters_shielded: Part of the case is shielded, so the link has no letters. Contact us to get them.
  same_or_other: Leave the fields empty to send to {contact}. If you choose another recipient, the earlier links end, and a confirmation from the former one does not count.
  held: "The work must wait until we have decided another case: {name}, {number}."
  held_refused: "The work must wait. {name}, {number}, was not granted on {day}. The firm or we can give you the decision. You may appeal to us in writing within three weeks of learning of it."
  may_be_reversed: We are considering reversing the decision. You may send us your comments up to and including {day}.
  corrected: "The decision is corrected: {what}"
  reversed: "We have reversed the decision (Public Administration Act §[reversal]): {ground}. You may appeal the reversal to us in writing within three weeks of learning of it."
  set_aside: The earlier decision no longer applies.
  no_order: The notice has fulfilled no order. If you have received one, contact us.
  firm_pays: We invoice the applicant, which is usually the firm.
refusal:
  OwnerLinkInvalid: The link no longer works. Look for a newer message from us, or contact us.
field:
  owner_links_spent: You have sent five links in this case. Write to us if the owner needs another.
  owner_waiting: The owner has not confirmed. Wait, or confirm that you will proceed.
  owner_objected: The owner objects. Read the objection in the case, and confirm.
  not_a_signature: Upload the authority as a new file of the kind FULLMAKT.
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
  repaired_water_off: The water can be turned on after a repair

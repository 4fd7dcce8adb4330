parties:
  in_others: In other firms' cases
  all_others: All cases you are involved in
  title: Firms on the case
  role:
    SOK: Applicant (SØK)
    PRO: Designer (PRO)
    UTF: Contractor (UTF)
  role_label: Role
  right_label: What can they do?
  right_of:
    read: View the case and its documents
    contribute: View, send files and messages, reply to deficiency letters, order work, and report start and completion
  waiting: Awaiting reply
  contact: Contact person
  no_contact: No one selected yet
  reference: Your reference
  change_reference: Change the reference
  save_reference: Save the reference
  take_contact: Become the contact person
  invite: Invite a firm
  invite_help: The firm must be approved by this utility. It can see the case once it accepts.
  send_invitation: Send invitation
  remove: Remove from case
  leave: Leave the case
  see_invitations: Invitations and previous cases
  invitations: Invitations
  no_invitations: No pending invitations.
  asked_by: "{person} at {firm} invited you on {day}."
  accept: Join the case
  decline: Decline
  former_cases: Your previous cases
  former_lead: These cases were transferred to another firm. You can see them as they were, along with the files you submitted.
  until: Yours until {day}
  former_title: The case has been transferred to another firm
  former_words: This is how the case looked on {day}. You can still download the files you submitted.
  continues: Replaces case {number}
  transfer: Change firm
  transfer_lead: Both firms will be notified. The previous firm immediately loses access to new documents.
  payer_new: The new firm
  orders_payer: Who pays for the open orders?
  ended: The case has ended, and cannot be transferred to a firm.
  new_firm: Organisation number of the new firm
  reason: Reason
  reason_help: This appears on the case and in the email to both firms.
  confirmed:
    former: The previous firm has confirmed
    new: The new firm has confirmed
  confirmed_by: Who confirmed?
  confirmed_how: How?
  how:
    email: Email
    letter: Letter
    phone: Phone
    meeting: Meeting
    portal: In the portal
  transfer_now: Change firm
cases:
  view:
    medvirker: Involved in
  none:
    medvirker: You are not involved in any other firms' cases.
timeline:
  invite_party: A firm was invited
  accept_invitation: A firm has joined the case
  decline_invitation: A firm declined to join
  end_party: A firm is no longer on the case
  take_contact: New contact person
  transfer: Case transferred to another firm
  ask_for_new_application: Another firm must submit a new application
  rename_contact: The contact person has a new name
  rename_caseworker: The caseworker has a new name
  unassign: Waiting for a new caseworker
  pass_on: New caseworker
  lose_contact: The case no longer has a contact person
setup:
  title: Settings
  lead: Settings that apply to the whole utility.
  opens: The portal opens for submissions
  open: Open
  opens_help: Until then, firms can create drafts but not submit them. You can change this time until it has passed.
  transfer: Transferring a case to another firm
  policy:
    confirmed: The case is transferred when both firms have confirmed
    new_application: The new firm must submit a new application
  digging_permit: Where to apply for an excavation permit
  digging_permit_help: The web address of the municipality's form, for example https://municipality.example/digging. Firms that have done urgent work get the link.
  not_given: Not provided
  change: Change
  save: Save
reason:
  utility_not_open: The portal has not opened yet.
refusal:
  FirmCannotTakePart: This firm cannot be added to the case.
  CaseInvitationNotFound: The invitation does not exist, or has been answered.
  NotYourPart: Only the firm responsible for the case can do this.
  ConfirmationMissing: Both firms must have confirmed.
  UtilityNotOpen: The portal is not open for submissions yet.
refusal_detail:
  FirmCannotTakePart: It must be approved by this utility, work in a trade that the case type covers, and not already be on the case.
  UtilityNotOpen: The portal opens {opens_at}. The draft is saved.

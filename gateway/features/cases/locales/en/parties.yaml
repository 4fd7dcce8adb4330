parties:
  in_others: In other firms' cases
  all_others: All cases you take part in
  own_cases: Your own cases
  title: Firms on the case
  role:
    SOK: Applicant (SØK)
    PRO: Designer (PRO)
    UTF: Executing firm (UTF)
  role_label: Role
  right_label: What may they do?
  right_of:
    read: Read the case and its documents
    contribute: Read, send files and messages, answer deficiency letters, order work, and report its start and end
  waiting: Waiting for an answer
  contact: Contact person
  no_contact: Nobody has been chosen yet
  take_contact: Become the contact person
  invite: Invite a firm
  invite_help: The firm must be approved here. It sees the case once it has accepted.
  send_invitation: Send invitation
  remove: Take off the case
  leave: Leave the case
  see_invitations: Invitations and earlier cases
  invitations: Invitations
  no_invitations: No invitations to answer.
  asked_by: '{firm}, by {person}, invited you on {day}.'
  accept: Join the case
  decline: Decline
  former_cases: Cases you have had
  former_lead: These cases were moved to another firm. You see them as they were, and the files you sent in yourselves.
  until: Yours until {day}
  former_title: The case has been moved to another firm
  former_words: This is how the case looked to you on {day}. The files you sent in can still be downloaded.
  continues: Follows case {number}
  transfer: Change firm
  transfer_lead: Both firms are told. The former one loses access to new documents at once.
  new_firm: Organisation number of the new firm
  reason: Reason
  reason_help: Kept in the case, and in the e-mail to both firms.
  confirmed:
    former: The former firm has confirmed
    new: The new firm has confirmed
  confirmed_by: Who confirmed?
  confirmed_how: How?
  how:
    email: E-mail
    letter: Letter
    phone: Telephone
    meeting: Meeting
    portal: In the portal
  transfer_now: Change firm
cases:
  view:
    medvirker: Taking part
  none:
    medvirker: You take part in no other firm's case now.
timeline:
  invite_party: A firm was invited
  accept_invitation: A firm has joined the case
  decline_invitation: A firm declined to join
  end_party: A firm is no longer on the case
  take_contact: New contact person
  transfer: The case was moved to another firm
  ask_for_new_application: Another firm is to apply anew
  rename_contact: The contact person has a new name
  rename_caseworker: The caseworker has a new name
  unassign: The case waits for a new caseworker
setup:
  title: Setup
  lead: Choices that apply to the whole utility.
  opens: The portal opens for submission
  open: Open
  opens_help: Before this, firms can make drafts but not submit. The time can be moved until it has passed.
  transfer: When a case is to go to another firm
  policy:
    confirmed: The case is moved when both firms have confirmed
    new_application: The new firm must apply anew
  digging_permit: Where one applies for a digging permit
  digging_permit_help: The address of the municipality's form, for example https://municipality.example/digging. Firms that have done urgent work get the link.
  not_given: Not given
  change: Change
  save: Save
reason:
  utility_not_open: The portal has not opened yet.
refusal:
  FirmCannotTakePart: This firm cannot be on the case.
  CaseInvitationNotFound: The invitation does not exist, or has been answered.
  NotYourPart: Only the firm that has the case can do this.
  ConfirmationMissing: Both firms must have confirmed.
  UtilityNotOpen: The portal has not opened for submission yet.
refusal_detail:
  FirmCannotTakePart: It must be approved here, have a profession the case type is for, and not be on the case already.
  UtilityNotOpen: The portal opens {opens_at}. The draft is saved.

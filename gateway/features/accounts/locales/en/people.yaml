refusal:
  UserNotFound: We cannot find the person here.
  LastAdministrator: The last administrator cannot be taken away.
  OwnAccount: You cannot do this to your own user.
  TwoPersonsNeeded: The person works at the utility as well. Two of its administrators must help.
  ReleaseNotFound: We cannot find the report of a lost phone. It may have expired.
  AlreadyMember: The address already has a user here.
  InvitationNotFound: We cannot find the invitation.
  InvitationNotOpen: The invitation has been used or withdrawn.
  InvitationForAnother: The invitation is for another e-mail address than yours.
  AccountExists: The address already has a user.
refusal_detail:
  LastAdministrator: Give the role to somebody else first.
  OwnAccount: Another administrator must do it.
  InvitationForAnother: Log in with the user that has the address the invitation was sent to.
  AccountExists: Log in to accept the invitation.
field:
  national_id: The text holds a national identity number. Remove it; the portal does not keep such numbers.
users:
  title: Users
  lead: Everybody who can log in on behalf of {firm}.
  lead_operator: Users of the firms at {utility}.
  search: Search by name, e-mail or firm
  none: No users here.
  seen: Logged in {when}
  never_seen: Has not logged in
  never: Never
  last_seen: Last login
  no_mobile: Not registered
  about: About the user
  state:
    active: Active
    locked: Locked
  roles: Roles
  roles_help: Choose at least one.
  change_roles: Change roles
  save_roles: Save the roles
  lost_phone: Lost phone
  lost_phone_words: First check who you are talking to, for example face to face or by calling back on a number you know. The person registers a new mobile at the next login, with a link by e-mail.
  lost_phone_two: First check who you are talking to. Another administrator must confirm before it counts. The person then registers a new mobile at the next login, with a link by e-mail.
  checked: How did you check who it is?
  checked_help: At least ten characters. Do not write a national identity number.
  release: Remove the old mobile
  ask_release: Ask another to confirm
  access: Access
  lock: Lock the user
  lock_words: The user is logged out everywhere at once and cannot act on your behalf until you unlock.
  locked_words: The user is locked.
  unlock: Unlock the user
  remove: Remove the user
  remove_words: "{name} loses access and is logged out everywhere. The name stays in cases and documents."
  remove_yes: Yes, remove the user
role_help:
  firm_admin: Invites and locks users, changes the firm's details.
  applicant: Submits cases, answers deficiency letters and writes messages.
  field_worker: Reads the firm's cases, attaches files and writes messages.
  reader: Reads the firm's cases.
  caseworker: Handles cases.
  approver: Decides.
  zone_operator: Follows the cases of the zone, writes to the firms and moves cases to another zone.
  duty_officer: Takes emergencies.
  editor: Writes news and keeps the contact points up to date.
  firm_registrar: Approves firms and helps their users.
  archivist: Reads cases, registers documents and shields them on a legal basis.
  administrator: Runs staff, roles and operations.
  auditor: Reads cases, firms, users and the audit trail, but changes nothing.
warning:
  shared_mailbox: Looks like a shared mailbox
  mobile_in_use: The mobile number is used by several
warning_words:
  shared_mailbox: A user is personal. Preferably use the person's own e-mail address, so that nobody else gets links and notices.
  mobile_in_use: Another user has the same mobile number. When several share a phone, nobody knows who logs in.
invite:
  title: Invite a user
  words: We send a personal link that is valid for 48 hours. The new user chooses a password and confirms their own mobile.
  email: E-mail address of the person you invite
  email_help: The person's own address, not a shared mailbox.
  language: Language of the invitation
  send: Send the invitation
  list: Invitations
  none: Nobody is invited.
  sent: The invitation has been sent.
  by: "Sent by {name} {when}"
  until: Valid until {when}
  again: Send again
  withdraw: Withdraw
  state:
    open: Waits for an answer
    undelivered: The e-mail did not arrive
    accepted: Accepted
    withdrawn: Withdrawn
    expired: Expired
staff:
  title: Staff
  lead: Everybody who works in the operator portal at {utility}.
  invite_words: We send a personal link to the operator portal at {utility}. It is valid for 48 hours.
  releases: Lost phones waiting for confirmation
  releases_words: Two administrators must confirm. Confirm only when you are sure yourself whom it is about.
  asked: "Reported by {name} {when}"
  not_you: Somebody else than you must confirm.
  confirm: Confirm
join:
  title: Invitation to {place}
  lead: "{name} has invited you."
  until: Valid until
  as: You are logged in as {name}.
  accept: Accept the invitation
  has_account: You already have a user
  has_account_words: Log in as usual. Then you can accept the invitation.
  log_in: Log in to accept
  new: Make your own user
  mobile_help: Your own mobile. We send a code by SMS to confirm it, and each time you log in.
  send_code: Continue
  finish: Confirm and become a user
  change: Correct the details
  done: Welcome!
  done_words: You are now a user at {place}.
  act: Continue as {place}

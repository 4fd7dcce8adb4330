refusal:
  UserNotFound: We cannot find the person here.
  LastAdministrator: The last administrator cannot be removed.
  OwnAccount: You cannot do this to your own account.
  TwoPersonsNeeded: This person also works at the utility. Two of its administrators must help.
  ReleaseNotFound: We cannot find the report of a lost phone. It may have expired.
  AlreadyMember: There is already a user with this address here.
  InvitationNotFound: We cannot find the invitation.
  InvitationNotOpen: The invitation has already been used or has been withdrawn.
  InvitationForAnother: The invitation is for a different email address.
  AccountExists: There is already an account with this address.
refusal_detail:
  LastAdministrator: Give the role to someone else first.
  OwnAccount: Another administrator must do it.
  InvitationForAnother: Log in with the address that the invitation was sent to.
  AccountExists: Log in to accept the invitation.
field:
  national_id: The text contains a national identity number or D number. Remove it, as the portal does not store these numbers.
  not_a_successor: This person cannot take over. Choose someone else.
users:
  title: Users
  lead: Everyone who can log in on behalf of {firm}.
  lead_operator: Users at firms registered with {utility}.
  search: Search by name, email or firm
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
  save_roles: Save roles
  lost_phone: Lost phone
  lost_phone_words: First verify the person's identity, for example in person or by calling back on a number you know. They register a new mobile number at their next login, using a link sent by email.
  lost_phone_two: First verify the person's identity. A third person, who is an administrator, must confirm within a day. If there is none, IT must remove the phone on the server. The person then registers a new mobile number at their next login, using a link sent by email.
  checked: How did you verify their identity?
  checked_help: At least 10 characters. Do not include a national identity number.
  release: Remove old mobile number
  ask_release: Request confirmation
  access: Access
  lock: Lock user
  lock_words: The user is logged out at once, and cannot act for you at {utility} until you unlock them. Open cases and orders are released from the user.
  lock_elsewhere: "The lock does not apply at {utilities}, where the person is also a user for the firm."
  locked_words: The user is locked.
  unlock: Unlock user
  remove: Remove user
  remove_yes: Yes, remove the user
role_help:
  firm_admin: Invites and locks users, and edits the firm's details.
  applicant: Submits cases, replies to deficiency letters and writes messages.
  field_worker: Views the firm's cases, attaches files and writes messages.
  reader: Views the firm's cases.
  caseworker: Handles cases.
  approver: Makes decisions on cases.
  zone_operator: Monitors cases in the zone, writes to firms and moves cases to other zones.
  duty_officer: Responds to emergency reports.
  editor: Writes news articles and keeps contact points up to date.
  firm_registrar: Approves firms and helps their users.
  archivist: Views cases, registers documents and restricts access to them on a legal basis.
  administrator: Manages staff, roles and operations.
  auditor: Views cases, firms, users and the audit log, but cannot make changes.
warning:
  shared_mailbox: Looks like a shared mailbox
  mobile_in_use: Mobile number used by more than one person
warning_words:
  shared_mailbox: Accounts are personal. Use the person's own email address if possible, so that no one else receives their links and notifications.
  mobile_in_use: Another user has the same mobile number. If people share a phone, there is no way to know who is logging in.
invite:
  title: Invite a user
  words: We send a personal link that is valid for 48 hours. The new user chooses a password and confirms their mobile number.
  email: Email address of the person you are inviting
  email_help: The person's own address, not a shared mailbox.
  language: Invitation language
  send: Send invitation
  list: Invitations
  none: No invitations.
  sent: The invitation has been sent.
  by: "Sent by {name} {when}"
  until: Valid until {when}
  again: Resend
  withdraw: Withdraw
  state:
    open: Awaiting reply
    undelivered: Email not delivered
    accepted: Accepted
    withdrawn: Withdrawn
    expired: Expired
staff:
  title: Staff
  lead: Everyone who works in the operator portal at {utility}.
  invite_words: We send a personal link to the operator portal at {utility}. It is valid for 48 hours.
  releases: Lost phones awaiting confirmation
  releases_words: Two administrators must confirm within a day, or the request expires. Only confirm if you are sure of the person's identity.
  asked: "Reported by {name} {when}"
  on_server: "If there is no third administrator, IT must run this on the server:"
  not_you: Another administrator must confirm.
  confirm: Confirm
join:
  title: Invitation to {place}
  lead: "{name} has invited you."
  until: Valid until
  as: You are logged in as {name}.
  accept: Accept invitation
  has_account: You already have an account
  has_account_words: Log in as usual to accept the invitation.
  log_in: Log in to accept
  new: Create your account
  mobile_help: We send a code by SMS when you log in. If your number is not Norwegian, leave this empty and use an authenticator app.
  send_code: Continue
  finish: Confirm and create account
  change: Change details
  done: Welcome!
  done_words: You are now a user at {place}.
  act: Continue as {place}

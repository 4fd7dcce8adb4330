removal:
  title: Remove {name}
  lead: "{name} loses access at {utility} and is logged out. The name remains in cases and documents."
  nothing: The user holds nothing now.
  kind:
    case: Open cases
    order: Open orders
    sign_up: Sign-ups for seminars
    zone: Default caseworker of zones
    absence: Stand-in for
    shift: Next shifts
    incident: Open incidents
    invitation: Unanswered invitations
    address_change: Unconfirmed new e-mail addresses
    firm_address: The firm's mail goes to this person
    api_key: API keys that the person made
    webhook: Webhooks whose secret the person knows
    screen: Wall displays that the person made
    membership: Also a user for the firm at
    foreign_membership: Still a user for the firm at
  then:
    absence: The absence ends, and must be entered with a new stand-in.
    shift: The shifts need cover. Those who plan the roster are notified.
    incident: The officer on call is asked to take over.
    invitation: They are withdrawn.
    address_change: The links stop working.
    firm_address: The address is replaced with a user administrator's. You can choose another in the firm's details.
    foreign_membership: You are not a user administrator there. Ask someone who is to remove the person.
  revoke: Those that you tick stop working. Programs and displays that use them must be set up again.
  not_revoked: They work until the firm's user administrator stops them.
  also_at: The person is also removed where you tick. You must stop API keys and webhooks there yourself.
  successor: Who takes over?
  to_firm: Nobody. Notifications go to the firm
  to_queue: Nobody. The cases return to the queue

role_history:
  title: Roles on a day
  lead: Who held which role at any time of the day. A locked or deactivated account holds no role.
  day: Day
  show: Show
  current: Still held
  none: Nobody held a role on this day.
  column:
    name: Name
    role: Role
    since: From
    until: Until
    granted_by: Granted by
audit:
  export: Download as CSV
  column:
    at: Time
    action: Action
    actor: Who
    firm: Firm
    subject: Subject
    details: Details
    service: Part of the portal
    tag: Code
    chain: Chain
    position: Entry
    hash: Hash (SHA-256)
    facts: Recorded data
    integrity: Integrity

contacts:
  title: Contact points
  lead: Whom firms can turn to, and about what. What you save is on every page at once.
  unset: Not set
  changed: Changed {when}
  change: Change
  set: Add
  save: Save
  name: Name
  name_help: A person or a department.
  phone: Telephone
  email: E-mail
  hours: Opening hours
  hours_help: For example weekdays 8–15.
  remove: Remove the contact point
  remove_words: It is no longer shown anywhere. You can add it again.
  emergency_words: This number is at the top of every page and in messages to firms. Call it before you save. It can be changed, but never removed.
  zones: Shown on the cases the zone has.
  public_lead: How to reach {utility}.
  zone_on_case: 'The zone''s telephone and e-mail are shown on the case.'
  where:
    emergency: At the top of every page, in error messages and in messages to firms.
    portal_help: At the foot of every page, at login, in the help and in error messages.
    case_help: 'At the foot of every page and on the firm''s case.'
    firm_registration: At the foot of every page, where firms register, and with firms that wait for approval.
    invoice: 'At the foot of every page and by the firm''s invoice address.'
    project: At the foot of every page and on the front page.
refusal:
  ContactUnreachable: Enter a telephone number or an e-mail address.
  EmergencyNumberStays: 'The duty centre''s number cannot be removed.'
  ContactNotFound: There is no such contact point.
  ZoneNotFound: We cannot find the zone.

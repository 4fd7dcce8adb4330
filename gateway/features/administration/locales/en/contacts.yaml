contacts:
  title: Contact points
  lead: Who firms can contact, and about what. Changes appear on every page immediately.
  unset: Not set
  changed: Changed {when}
  change: Change
  set: Add
  save: Save
  name: Name
  name_help: A person or a department.
  phone: Phone
  email: Email
  hours: Opening hours
  hours_help: For example weekdays 8–15.
  remove: Remove contact point
  remove_words: It will no longer be shown anywhere. You can add it again later.
  emergency_words: This number is at the top of every page and in messages to firms. Test it before you save. It can be changed but not removed.
  zones: Shown on the zone's cases.
  public_lead: How to contact {utility}.
  zone_on_case: The case shows how to reach its zone.
  where:
    emergency: At the top of every page, in error messages and in messages to firms.
    portal_help: At the bottom of every page, at login, in the help pages and in error messages.
    case_help: At the bottom of every page and on the firm's case.
    firm_registration: At the bottom of every page, on the firm registration page, and for firms awaiting approval.
    invoice: At the bottom of every page and next to the firm's invoice address.
    project: At the bottom of every page and on the home page.
refusal:
  ContactUnreachable: Enter a phone number or an email address.
  EmergencyNumberStays: 'The duty centre''s number cannot be removed.'
  ContactNotFound: We cannot find the contact point.
  ZoneNotFound: We cannot find the zone.

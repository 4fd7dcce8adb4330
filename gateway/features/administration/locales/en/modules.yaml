modules:
  title: Modules
  lead: What you switch off disappears from the menus. Nothing is deleted.
  choose: What do you want besides applications and notices?
  no_calls: The duty centre needs a provider that can place calls. Every page still shows your emergency number.
  name:
    duty_centre: Duty centre
    orders: Orders
    seminars: Seminars
    news: News
    practice: Practice
    fees: Fees
    address_alerts: Address alerts
    problem_reports: Problem reports
  about:
    duty_centre: The portal takes emergency reports and calls the person on call. Otherwise it only shows your number.
    orders: Firms order shut-offs, tappings and inspections.
    seminars: Invitations and sign-ups.
    news: Articles on the front page and by email.
    practice: A practice copy of the portal, if its operator has set one up.
    fees: A price list and an invoice basis.
    address_alerts: Residents are notified when the water is shut off.
    problem_reports: Users report faults in the portal.
field:
  incidents_open: Close the open incidents before you switch off the duty centre.
  orders_open: Finish the open orders, and turn the water back on, before you switch off orders.
refusal:
  ModuleOff: The utility does not use this part of the portal.
  NoDutyCentre: The report was not sent. You must call.
refusal_detail:
  NoDutyCentre: Call {phone}.
trail:
  did:
    modules_set: Switched modules on or off

calendar:
  title: Calendar
  all_orders: All orders
  from_today: From today
  weeks: Weeks
  nothing: Nothing
  nothing_coming: Nothing in the next four weeks.
  starts: Work starting this week
  starts_none: No work is planned to start this week.
  begun: Work has started
  of_zone: Orders
  of_duty: Shifts and orders
  kind:
    start: Planned start
    answer: Reply deadline
    documentation: Final documentation deadline
    duty: Deadline
  subscribe: Add the calendar to your phone or Outlook
  lead: Create a link and paste it into your calendar app. The calendar then updates automatically.
  secret: This link is personal. Anyone who has it can view the calendar without logging in, so do not share it. It stops working when you get a new password, report your phone lost, are locked, or leave the firm or the utility.
  make: Create link
  made: Link created
  copy_now: Copy it now. It will not be shown again.
  address: Calendar link
  how: How to add it
  in:
    outlook: Outlook
    google: Google Calendar
    apple: iPhone and Mac
  way:
    outlook: Select Add calendar, then Subscribe from web. Paste the link.
    google: On a computer, select the plus sign next to Other calendars, then From URL. Paste the link.
    apple: In Calendar, select Add Calendar, then Add Subscription Calendar. Paste the link.
  in_use: Active links
  made_on: Created {day}
  read: Last synced {when}
  never_read: Not synced yet
  renew: Create new link
  renew_named: Create a new link for {name}. The old one will stop working.
  end: Revoke
  end_named: Revoke the link for {name}
refusal:
  CalendarAddressNotFound: This calendar link is not active.

calendar:
  title: Calendar
  all_orders: All orders
  weeks: Weeks
  nothing: Nothing
  starts: Work that begins this week
  starts_none: Nobody plans to begin this week.
  begun: Work has begun
  of_zone: Orders
  of_duty: Shifts and orders
  kind:
    start: Planned start
    answer: Last day to answer
    documentation: Last day for final documentation
    duty: Last day
  subscribe: Get the calendar on your phone or in Outlook
  lead: Make an address and paste it into your calendar program. What is new then arrives by itself.
  secret: The address is yours alone. Whoever has it can read the calendar without logging in, so do not share it. It stops working when you leave the firm or the utility.
  make: Make an address
  made: The address is made
  copy_now: Copy it now. It is shown this once only.
  address: Calendar address
  how: How to add it
  in:
    outlook: Outlook
    google: Google Calendar
    apple: iPhone and Mac
  way:
    outlook: Add calendar, Subscribe from web. Paste the address.
    google: On a computer, the plus beside Other calendars, From URL. Paste the address.
    apple: Calendar, Add Calendar, Add Subscription Calendar. Paste the address.
  in_use: Addresses in use
  made_on: Made {day}
  read: Last read {when}
  never_read: Not read yet
  renew: Make a new address
  renew_named: Make a new address for {name}. The old one stops working.
  end: End
  end_named: End the address for {name}
refusal:
  CalendarAddressNotFound: This calendar address is not in use.

public_journal:
  title: Public journal
  lead: Documents that the utility has received and sent in the portal.
  not_here: The utility does not publish its journal here.
  access: Anyone can request access to the journal and its documents, also anonymously. Quote the case number if you have it.
  contact: Contact us
  search: Words or case number
  xml: Download as XML (Noark 5)
  masked: Withheld
  entered: Entered {day}, no. {number}
  dated: Dated {day}
  exempt: 'Exempt: {basis}'
  none: No documents match in this period.
  delayed.one: Documents appear here the day after they are entered.
  delayed.other: Documents appear here {count} days after they are entered.
  settings_lead: Anyone can see the title, date, sender or recipient, case type and address of incoming and outgoing documents. Files are not shown, and shielded details are masked.
  'on': Published from {day}
  'off': Not published
  see: See the journal as the public does
  first_day: First day
  first_day_help: If you choose an earlier day, the older documents appear at once. Review their titles first.
  delay: Days before publication
  delay_help: The time that you have to correct and shield, from 0 to 30 days.
  omitted_types: Case types that are not published
  types_without_address: Case types that are published without the address
  types: Case types
  switch_on: Publish the journal
  switch_off: Stop publishing
field:
  period_over_a_year: Choose a period of at most one year.
  too_many_entries: The period has more than {most} documents. Choose a shorter period.
refusal:
  PublicJournalOff: The utility does not publish its journal here.

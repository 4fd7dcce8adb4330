activity:
  title: Det du har gjort
  lead: Det du har gjort i saker, dokument og beskjedar her, det nyaste først.
  account: Innloggingar og endringar av brukaren din
  none: Du har ikkje gjort noko her enno.

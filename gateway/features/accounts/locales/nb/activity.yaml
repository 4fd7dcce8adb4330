activity:
  title: Det du har gjort
  lead: Det du har gjort i saker, dokumenter og beskjeder her, det nyeste først.
  account: Innlogginger og endringer av brukeren din
  none: Du har ikke gjort noe her ennå.

sms: "{kind}: ikke utført likevel. Vi meldte det ved en feil. Se når vi kommer: {link}"
email:
  subject: '{kind}: ikke utført likevel'
  body: |
    Hei!

    {utility} har meldt at bestilling {order} i sak {number} er utført. Det var en feil: Arbeidet er ikke gjort ennå.

    {kind}
    {place}
    {window}

    {reason}
  action: Se når vi kommer

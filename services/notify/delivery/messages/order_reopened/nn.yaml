sms: "{kind}: ikkje utført likevel. Vi melde det ved ein feil. Sjå når vi kjem: {link}"
email:
  subject: '{kind}: ikkje utført likevel'
  body: |
    Hei!

    {utility} har meldt at bestilling {order} i sak {number} er utført. Det var ein feil: Arbeidet er ikkje gjort enno.

    {kind}
    {place}
    {window}

    {reason}
  action: Sjå når vi kjem

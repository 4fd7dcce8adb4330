sms: "{kind}: i orden. {link}"
email:
  subject: '{kind}: i orden'
  body: |
    Hei!

    {utility} har sett på arbeidet. Det er i orden.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

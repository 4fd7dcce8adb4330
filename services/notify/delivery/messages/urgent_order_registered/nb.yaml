sms: "{kind}: vi kommer nå. Bestilling {order}. Send inn meldingen så snart arbeidet er trygt: {link}"
email:
  subject: 'Hasteoppdrag: {kind}'
  body: |
    Hei!

    {utility} har registrert et hasteoppdrag for dere.

    {kind}
    {place}
    Bestilling {order}

    Fyll ut og send inn meldingen om arbeidet så snart det er trygt.
  action: Fyll ut meldingen

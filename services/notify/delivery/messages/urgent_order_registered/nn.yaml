sms: "{kind}: vi kjem no. Bestilling {order}. Send inn meldinga så snart arbeidet er trygt: {link}"
email:
  subject: 'Hasteoppdrag: {kind}'
  body: |
    Hei!

    {utility} har registrert eit hasteoppdrag for dykk.

    {kind}
    {place}
    Bestilling {order}

    Fyll ut og send inn meldinga om arbeidet så snart det er trygt.
  action: Fyll ut meldinga

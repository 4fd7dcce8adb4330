sms: "{kind}, {window}: vi kjem ikkje, fordi {why}. {link}"
email:
  subject: 'Bestilling {order} er avlyst'
  body: |
    Hei!

    {utility} kjem ikkje, fordi {why}.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

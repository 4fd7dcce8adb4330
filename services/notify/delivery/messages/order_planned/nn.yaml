sms: "{kind}: vi kjem {window}. Bestilling {order}. {link}"
email:
  subject: '{kind}: vi kjem {window}'
  body: |
    Hei!

    {utility} kjem {window}.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

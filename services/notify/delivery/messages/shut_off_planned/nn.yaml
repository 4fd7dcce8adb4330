sms: "{kind}: vi kjem {window}. {plan} {link}"
email:
  subject: '{kind}: vi kjem {window}'
  body: |
    Hei!

    {utility} kjem {window}. {plan}

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

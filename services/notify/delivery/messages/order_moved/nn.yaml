sms: "{kind}: ny tid {window}, ikkje {before}. Bestilling {order}. {link}"
email:
  subject: '{kind}: ny tid {window}'
  body: |
    Hei!

    {utility} kan ikkje kome {before}, og kjem {window} i staden.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

sms: "{kind}: ny tid {window}, ikke {before}. Bestilling {order}. {link}"
email:
  subject: '{kind}: ny tid {window}'
  body: |
    Hei!

    {utility} kan ikke komme {before}, og kommer {window} i stedet.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

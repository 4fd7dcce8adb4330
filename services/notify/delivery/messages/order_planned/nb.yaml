sms: "{kind}: vi kommer {window}. Bestilling {order}. {link}"
email:
  subject: '{kind}: vi kommer {window}'
  body: |
    Hei!

    {utility} kommer {window}.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

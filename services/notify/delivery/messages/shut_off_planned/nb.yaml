sms: "{kind}: vi kommer {window}. {plan} {link}"
email:
  subject: '{kind}: vi kommer {window}'
  body: |
    Hei!

    {utility} kommer {window}. {plan}

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

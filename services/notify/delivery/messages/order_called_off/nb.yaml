sms: "{kind}, {window}: vi kommer ikke, fordi {why}. {link}"
email:
  subject: 'Bestilling {order} er avlyst'
  body: |
    Hei!

    {utility} kommer ikke, fordi {why}.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

sms: "{kind}, {window}: vi kan ikke komme. Les hvorfor: {link}"
email:
  subject: 'Bestilling {order} er avvist'
  body: |
    Hei!

    {utility} kan ikke utføre bestilling {order} i sak {number}.

    {kind}
    {place}
    {window}

    {reason}
  action: Se bestillingen

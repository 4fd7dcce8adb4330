sms: "{kind}, {window}: vi kan ikkje kome. Les kvifor: {link}"
email:
  subject: 'Bestilling {order} er avvist'
  body: |
    Hei!

    {utility} kan ikkje utføre bestilling {order} i sak {number}.

    {kind}
    {place}
    {window}

    {reason}
  action: Sjå bestillinga

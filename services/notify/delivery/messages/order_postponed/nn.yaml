sms: "{kind}, {window} er utsett. Vel ny tid: {link}"
email:
  subject: 'Bestilling {order} er utsett'
  body: |
    Hei!

    Bestilling {order} i sak {number} er utsett. Vel ei ny tid i portalen.

    {kind}
    {place}
    {window}

    {reason}
  action: Vel ny tid

sms: "{kind}, {window} er utsatt. Velg ny tid: {link}"
email:
  subject: 'Bestilling {order} er utsatt'
  body: |
    Hei!

    Bestilling {order} i sak {number} er utsatt. Velg en ny tid i portalen.

    {kind}
    {place}
    {window}

    {reason}
  action: Velg ny tid

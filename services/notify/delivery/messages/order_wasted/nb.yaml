sms: "{kind}: vi kom, men kunne ikke gjøre jobben. Velg ny tid: {link}"
email:
  subject: '{kind}: vi kom forgjeves'
  body: |
    Hei!

    {utility} kom, men kunne ikke gjøre jobben. Velg en ny tid i portalen.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Velg ny tid

sms: "{kind}: vi kom, men kunne ikkje gjere jobben. Vel ny tid: {link}"
email:
  subject: '{kind}: vi kom til inga nytte'
  body: |
    Hei!

    {utility} kom, men kunne ikkje gjere jobben. Vel ei ny tid i portalen.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Vel ny tid

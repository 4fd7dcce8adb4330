sms: "{kind}: ny tid {window}. De berørte har fått feil tid. Varsle dem på nytt. {link}"
email:
  subject: 'Varsle de berørte på nytt: {kind}, {window}'
  body: |
    Hei!

    {utility} kommer {window}. De berørte har fått feil tid. Varsle dem på nytt, og si fra i portalen når det er gjort.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

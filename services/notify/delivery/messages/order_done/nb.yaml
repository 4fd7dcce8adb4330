sms: "{kind}: utført. Les beskjeden fra oss: {link}"
email:
  subject: '{kind}: utført'
  body: |
    Hei!

    {utility} har gjort jobben, og har en beskjed til dere.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

sms: "{kind}: utført. Les beskjeden frå oss: {link}"
email:
  subject: '{kind}: utført'
  body: |
    Hei!

    {utility} har gjort jobben, og har ein beskjed til dykk.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

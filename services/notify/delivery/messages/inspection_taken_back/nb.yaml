sms: "{kind}: resultatet vi meldte, gjelder ikke. Ikke fyll igjen grøften. Se bestillingen: {link}"
email:
  subject: '{kind}: resultatet gjelder ikke'
  body: |
    Hei!

    {utility} har meldt hvordan det gikk. Det var en feil, og resultatet gjelder ikke. Ikke fyll igjen før vi har sett på grøften.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Se bestillingen

sms: "{kind}: resultatet vi melde, gjeld ikkje. Ikkje fyll att grøfta. Sjå bestillinga: {link}"
email:
  subject: '{kind}: resultatet gjeld ikkje'
  body: |
    Hei!

    {utility} har meldt korleis det gjekk. Det var ein feil, og resultatet gjeld ikkje. Ikkje fyll att før vi har sett på grøfta.

    {kind}
    {place}
    {window}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

email:
  subject: "Godkjenninga i sak {number} er fallen bort"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) vart ikkje sett i gang i tide, og godkjenninga gjeld ikkje lenger. Skal arbeidet utførast, må de søkje på nytt.
  action: Opne saka

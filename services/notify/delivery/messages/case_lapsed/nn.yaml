email:
  subject: "Sak {number} er fallen bort"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) vart ikkje sett i gang i tide, og saka er fallen bort. Skal arbeidet utførast, må de sende inn ei ny sak.
  action: Opne saka

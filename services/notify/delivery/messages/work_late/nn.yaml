email:
  subject: "Arbeidet i sak {number} er ikkje meldt ferdig"
  body: |
    Hei!

    {firm} har ikkje meldt arbeidet i sak {number} ({type}, {place}) ferdig innan fristen.

    Ta kontakt, eller avslutt saka om arbeidet ikkje blir gjort.
  action: Opne saka

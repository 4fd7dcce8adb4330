email:
  subject: "Arbeidet i sak {number} er ikke meldt ferdig"
  body: |
    Hei!

    {firm} har ikke meldt arbeidet i sak {number} ({type}, {place}) ferdig innen fristen.

    Ta kontakt, eller avslutt saken hvis arbeidet ikke blir gjort.
  action: Åpne saken

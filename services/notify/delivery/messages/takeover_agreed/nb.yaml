email:
  subject: "Et annet foretak overtar arbeidet i sak {number}"
  body: |
    Hei!

    {firm} har samtykket i at {name} overtar arbeidet i sak {number} ({type}, {place}). Saksgangen viser om saken er flyttet, eller om det nye foretaket skal søke på nytt.
  action: Åpne saken

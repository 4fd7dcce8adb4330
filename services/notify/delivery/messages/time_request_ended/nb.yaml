email:
  subject: "Du trenger ikke svare om mer tid i sak {number}"
  body: |
    Hei!

    Forespørselen om mer tid i sak {number} ({type}, {place}) {settled}. Fristen er ikke endret.
  action: Åpne saken

email:
  subject: Svaret deres i sak {number} er godtatt
  body: |
    Hei!

    {utility} har det som trengs, og går videre med sak {number} ({type}, {place}). Dere trenger ikke gjøre noe nå.
  action: Åpne saken

email:
  subject: "Er arbeidet i sak {number} ferdig?"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) skulle etter planen vært ferdig, men er ikke meldt ferdig.

    {deadline} Pågår det ennå, kan dere be om mer tid i saken.
  action: Åpne saken

email:
  subject: "Foreløpig svar i sak {number}"
  body: |
    Hei!

    Sak {number} ({type}, {place}) er ikke ferdig behandlet innen en måned. Det skyldes at {utility} har flere saker til behandling.

    {expected}

    Brevet ligger i saken. Dere trenger ikke gjøre noe nå.
  action: Åpne saken

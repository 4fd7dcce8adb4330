email:
  subject: "Foreløpig svar i sak {number}"
  body: |
    Hei!

    Sak {number} ({type}, {place}) er ikke ferdig behandlet innen en måned.

    {expected}

    Brevet ligger i saken. Dere trenger ikke gjøre noe nå.
  action: Åpne saken

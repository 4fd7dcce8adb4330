email:
  subject: "Sak {number} er opna att"
  body: |
    Hei!

    {utility} har opna sak {number} ({type}, {place}) att. {now}

    Grunngjeving: {reason}
  action: Opne saka

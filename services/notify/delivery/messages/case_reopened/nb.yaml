email:
  subject: "Sak {number} er åpnet igjen"
  body: |
    Hei!

    {utility} har åpnet sak {number} ({type}, {place}) igjen. {now}

    Begrunnelse: {reason}
  action: Åpne saken

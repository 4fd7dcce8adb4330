email:
  subject: "Klage i sak {number}"
  body: |
    Hei!

    {firm} har klaget på vedtaket i sak {number} ({type}, {place}). {late}
  action: Åpne saken

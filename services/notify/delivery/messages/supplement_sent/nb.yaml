email:
  subject: Nytt i sak {number}
  body: |
    Hei!

    {firm} har sendt inn mer til sak {number} ({type}, {place}).

    {completeness}
  action: Åpne saken

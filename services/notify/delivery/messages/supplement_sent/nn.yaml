email:
  subject: Nytt i sak {number}
  body: |
    Hei!

    {firm} har sendt inn meir til sak {number} ({type}, {place}).

    {completeness}
  action: Opne saka

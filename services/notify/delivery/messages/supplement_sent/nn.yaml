email:
  subject: Nytt frå søkjaren i sak {number}
  body: |
    Hei!

    {firm} har sendt inn meir til sak {number} ({type}, {place}).

    {completeness}
  action: Opne saka

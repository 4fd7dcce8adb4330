email:
  subject: Du har fått sak {number}
  body: |
    Hei!

    {by} har gitt deg sak {number} ({type}, {place}) for {firm}.
  action: Opne saka

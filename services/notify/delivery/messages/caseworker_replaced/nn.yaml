email:
  subject: Du behandlar ikkje lenger sak {number}
  body: |
    Hei!

    {what}

    Det gjeld sak {number} ({type}, {place}) for {firm}.
  action: Sjå saka

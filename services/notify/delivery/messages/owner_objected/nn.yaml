email:
  subject: "Eigaren har ei motsegn i sak {number}"
  body: |
    Hei!

    Eigaren har sendt ei motsegn i sak {number} ({type}, {place}).
  action: Opne saka

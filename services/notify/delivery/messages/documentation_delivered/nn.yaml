email:
  subject: 'Sak {number} er ferdigmeld'
  body: |
    Hei!

    {firm} har meldt arbeidet ferdig og levert dokumentasjonen i sak {number} ({type}, {place}).
  action: Gå gjennom dokumentasjonen

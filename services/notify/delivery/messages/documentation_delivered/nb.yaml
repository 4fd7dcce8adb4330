email:
  subject: 'Sak {number} er ferdigmeldt'
  body: |
    Hei!

    {firm} har meldt arbeidet ferdig og levert dokumentasjonen i sak {number} ({type}, {place}).
  action: Gå gjennom dokumentasjonen

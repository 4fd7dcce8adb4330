email:
  subject: 'Dokumentasjon mangler i sak {number}'
  body: |
    Hei!

    Fristen er ute i sak {number} ({type}, {place}), og {missing}. {firm} har fått beskjed.
  action: Åpne saken

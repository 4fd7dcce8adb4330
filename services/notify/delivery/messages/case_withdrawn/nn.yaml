email:
  subject: Sak {number} er trekt
  body: |
    Hei!

    {firm} har trekt sak {number} ({type}, {place}). Saka er avslutta, men kan framleis lesast i portalen.
  action: Opne saka

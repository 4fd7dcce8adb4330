email:
  subject: Sak {number} er trukket
  body: |
    Hei!

    {firm} har trukket sak {number} ({type}, {place}). Saken er avsluttet, men kan fortsatt leses i portalen.
  action: Åpne saken

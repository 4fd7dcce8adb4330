email:
  subject: De er inviterte inn i ei sak
  body: |
    Hei!

    {firm} vil ha dykk med på sak {number} ({type}, {place}) hos {utility}. De ser saka når de har sagt ja.
  action: Svar på invitasjonen

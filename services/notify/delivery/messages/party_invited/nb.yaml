email:
  subject: Dere er invitert inn i en sak
  body: |
    Hei!

    {firm} vil ha dere med på sak {number} ({type}, {place}) hos {utility}. Dere ser saken når dere har sagt ja.
  action: Svar på invitasjonen

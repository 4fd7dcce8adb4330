email:
  subject: Svar på invitasjonen til sak {number}
  body: |
    Hei!

    {firm} {answer} sak {number} ({type}, {place}).
  action: Åpne saken

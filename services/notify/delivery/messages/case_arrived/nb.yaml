email:
  subject: "Ny sak {number}: {type}"
  body: |
    Hei!

    Sak {number} ({type}, {place}) har kommet inn fra {firm}.
  action: Åpne saken

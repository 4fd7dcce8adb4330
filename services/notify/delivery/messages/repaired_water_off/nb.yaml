email:
  subject: "Vannet kan settes på: {number}"
  body: |
    Hei!

    Feilen i sak {number} ({place}) er meldt utbedret, og vannet er fortsatt stengt. Sett det på, og registrer det i listen «Vannet er fortsatt stengt».
  action: Åpne saken

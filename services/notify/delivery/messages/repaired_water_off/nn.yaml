email:
  subject: "Vatnet kan setjast på: {number}"
  body: |
    Hei!

    Feilen i sak {number} ({place}) er meld utbetra, og vatnet er framleis stengt. Set det på, og registrer det i lista «Vatnet er framleis stengt».
  action: Opne saka

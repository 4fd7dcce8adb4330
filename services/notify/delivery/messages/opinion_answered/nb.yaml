email:
  subject: "Det har kommet en uttalelse i sak {number}"
  body: |
    Hei!

    {by} har svart for {unit} i sak {number} ({type}, {place}). Du finner uttalelsen på saken.
  action: Åpne saken

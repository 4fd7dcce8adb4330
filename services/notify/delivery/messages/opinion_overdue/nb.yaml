email:
  subject: "Fristen for uttalelse i sak {number} er ute"
  body: |
    Hei!

    {by} venter på uttalelse fra {unit} i sak {number} ({type}, {place}). Fristen var {day}.

    {question}
  action: Åpne saken

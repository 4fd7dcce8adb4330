email:
  subject: "Uttalelse i sak {number} trengs ikke likevel"
  body: |
    Hei!

    Forespørselen til {unit} i sak {number} ({type}, {place}) er trukket. Dere trenger ikke svare.
  action: Åpne saken

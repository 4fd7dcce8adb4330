email:
  subject: "Dere er bedt om uttalelse i sak {number}"
  body: |
    Hei!

    {by} ber {unit} om uttalelse i sak {number} ({type}, {place}):

    {question}

    Svar på saken senest {day}. Foretaket ser verken spørsmålet eller svaret i portalen.
  action: Åpne saken

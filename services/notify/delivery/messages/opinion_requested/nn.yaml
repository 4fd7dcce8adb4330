email:
  subject: "De er bedne om uttale i sak {number}"
  body: |
    Hei!

    {by} ber {unit} om uttale i sak {number} ({type}, {place}):

    {question}

    Svar på saka seinast {day}. Føretaket ser korkje spørsmålet eller svaret i portalen.
  action: Opne saka

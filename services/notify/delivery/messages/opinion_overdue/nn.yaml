email:
  subject: "Fristen for uttale i sak {number} er ute"
  body: |
    Hei!

    {by} ventar på uttale frå {unit} i sak {number} ({type}, {place}). Fristen var {day}.

    {question}
  action: Opne saka

email:
  subject: "Sak {number} er avslutta"
  body: |
    Hei!

    {utility} har avslutta sak {number} ({type}, {place}). {reason}

    Saka kan framleis lesast i portalen.

    {completion_letter}
  action: Opne saka

email:
  subject: "Uttale i sak {number} trengst ikkje likevel"
  body: |
    Hei!

    Førespurnaden til {unit} i sak {number} ({type}, {place}) er trekt. De treng ikkje svare.
  action: Opne saka

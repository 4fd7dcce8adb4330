email:
  subject: "Du treng ikkje svare om meir tid i sak {number}"
  body: |
    Hei!

    Førespurnaden om meir tid i sak {number} ({type}, {place}) {settled}. Fristen er ikkje endra.
  action: Opne saka

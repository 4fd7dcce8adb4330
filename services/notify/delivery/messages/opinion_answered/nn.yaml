email:
  subject: "Det har kome ein uttale i sak {number}"
  body: |
    Hei!

    {by} har svart for {unit} i sak {number} ({type}, {place}). Du finn uttalen på saka.
  action: Opne saka

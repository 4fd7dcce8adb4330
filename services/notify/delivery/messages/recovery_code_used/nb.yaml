email:
  subject: En gjenopprettingskode er brukt
  body: |
    Hei!

    {at} ble en av gjenopprettingskodene dine brukt i Entreprenørportalen. Du har {left} igjen.

    Var det ikke deg? Da har noen både passordet og kodene dine. Kontakt {utility} med en gang.

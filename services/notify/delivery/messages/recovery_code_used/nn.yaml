email:
  subject: Ein gjenopprettingskode er brukt
  body: |
    Hei!

    {at} vart ein av gjenopprettingskodane dine brukt i Entreprenørportalen. Du har {left} att.

    Var det ikkje deg? Då har nokon både passordet og kodane dine. Kontakt {utility} med ein gong.

email:
  subject: Brukeren din i Entreprenørportalen er sperret
  body: |
    Hei!

    Brukeren din er sperret fordi den ikke har vært brukt på lenge. Den slettes etter hvert.

    Trenger du den igjen, ber du en administrator der du jobber om å åpne den under Brukere eller Ansatte. Du kan også kontakte {utility}.

email:
  subject: Brukaren din i Entreprenørportalen blir snart sperra
  body: |
    Hei!

    Du har ikkje logga inn i Entreprenørportalen på lenge. For å ta vare på personvernet ditt sperrar vi brukarar som ikkje er i bruk, og slettar dei etter kvart.

    Logg inn før {day} viss du vil behalde brukaren. Elles treng du ikkje gjere noko.
  action: Logg inn

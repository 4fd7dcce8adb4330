email:
  subject: Brukeren din i Entreprenørportalen blir snart sperret
  body: |
    Hei!

    Du har ikke logget inn i Entreprenørportalen på lenge. For å ta vare på personvernet ditt sperrer vi brukere som ikke er i bruk, og sletter dem etter hvert.

    Logg inn før {day} hvis du vil beholde brukeren. Ellers trenger du ikke gjøre noe.
  action: Logg inn

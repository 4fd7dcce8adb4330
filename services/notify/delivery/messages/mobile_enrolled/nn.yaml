sms: "Mobilnummeret på brukaren din i Entreprenørportalen vart endra {at}. Var det ikkje deg? Kontakt {utility} med ein gong."
email:
  subject: Mobilnummeret på brukaren din er endra
  body: |
    Hei!

    {at} vart eit nytt mobilnummer knytt til brukaren din i Entreprenørportalen. Innloggingskodar blir heretter sende dit, og andre stader du var logga inn, er logga ut.

    Var det ikkje deg? Då må du kontakte {utility} med ein gong.

sms: "Passordet på brukaren din i Entreprenørportalen vart endra {at}. Var det ikkje deg? Kontakt {utility} med ein gong."
email:
  subject: Passordet ditt er endra
  body: |
    Hei!

    {at} fekk brukaren din i Entreprenørportalen nytt passord. Andre stader du var logga inn, er logga ut.

    Var det ikkje deg? Då må du kontakte {utility} med ein gong.

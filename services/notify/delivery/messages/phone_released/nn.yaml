sms: "Mobilnummeret er fjerna frå brukaren din i Entreprenørportalen ({at}) fordi mobilen er meldt mista. Stemmer det ikkje? Kontakt {utility} med ein gong."
email:
  subject: Mobilnummeret på brukaren din er fjerna
  body: |
    Hei!

    {at} vart mobilnummeret på brukaren din i Entreprenørportalen fjerna fordi mobilen er meldt mista. Du er logga ut overalt. Ved neste innlogging får du ein e-post som hjelper deg å registrere eit nytt nummer.

    Var det ikkje deg? Då må du kontakte {utility} med ein gong.

sms: "Mobilnummeret er fjerna frå brukaren din i Entreprenørportalen ({at}) fordi mobilen er meldt mista. Stemmer det ikkje? Kontakt {utility} med ein gong."
email:
  subject: Mobilen på brukaren din er fjerna
  body: |
    Hei!

    {at} vart mobilen på brukaren din i Entreprenørportalen fjerna fordi han er meldt mista. Du er logga ut overalt. Ved neste innlogging får du ein e-post som hjelper deg å registrere ein ny.

    Var det ikkje deg? Då må du kontakte {utility} med ein gong.

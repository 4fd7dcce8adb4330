sms: "Mobilnummeret er fjernet fra brukeren din i Entreprenørportalen ({at}) fordi mobilen er meldt mistet. Stemmer det ikke? Kontakt {utility} med en gang."
email:
  subject: Mobilnummeret på brukeren din er fjernet
  body: |
    Hei!

    {at} ble mobilnummeret på brukeren din i Entreprenørportalen fjernet fordi mobilen er meldt mistet. Du er logget ut overalt. Ved neste innlogging får du en e-post som hjelper deg å registrere et nytt nummer.

    Var det ikke deg? Da må du kontakte {utility} med en gang.

sms: "Mobilnummeret er fjernet fra brukeren din i Entreprenørportalen ({at}) fordi mobilen er meldt mistet. Stemmer det ikke? Kontakt {utility} med en gang."
email:
  subject: Mobilen på brukeren din er fjernet
  body: |
    Hei!

    {at} ble mobilen på brukeren din i Entreprenørportalen fjernet fordi den er meldt mistet. Du er logget ut overalt. Ved neste innlogging får du en e-post som hjelper deg å registrere en ny.

    Var det ikke deg? Da må du kontakte {utility} med en gang.

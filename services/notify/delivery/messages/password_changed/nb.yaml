sms: "Passordet på brukeren din i Entreprenørportalen ble endret {at}. Var det ikke deg? Kontakt {utility} med en gang."
email:
  subject: Passordet ditt er endret
  body: |
    Hei!

    {at} fikk brukeren din i Entreprenørportalen nytt passord. Andre steder du var logget inn, er logget ut.

    Var det ikke deg? Da må du kontakte {utility} med en gang.

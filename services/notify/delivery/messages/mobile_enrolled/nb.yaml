sms: "Mobilnummeret på brukeren din i Entreprenørportalen ble endret {at}. Var det ikke deg? Kontakt {utility} med en gang."
email:
  subject: Mobilnummeret på brukeren din er endret
  body: |
    Hei!

    {at} ble et nytt mobilnummer knyttet til brukeren din i Entreprenørportalen. Innloggingskoder sendes heretter dit, og andre steder du var logget inn, er logget ut.

    Var det ikke deg? Da må du kontakte {utility} med en gang.

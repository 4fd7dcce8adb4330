sms: "Det er meldt at mobilen til brukeren din i Operatørportalen er mistet ({at}). Stemmer det ikke? Kontakt {utility} med en gang."
email:
  subject: Noen har meldt at du har mistet mobilen
  body: |
    Hei!

    {at} ble det meldt at mobilen som hører til brukeren din i Operatørportalen, er mistet. Når én administrator til bekrefter det, gjelder ikke mobilen lenger, og du registrerer en ny ved neste innlogging.

    Var det ikke deg? Da må du kontakte {utility} med en gang.

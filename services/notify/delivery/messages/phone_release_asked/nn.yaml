sms: "Det er meldt at mobilen til brukaren din i Operatørportalen er mista ({at}). Stemmer det ikkje? Kontakt {utility} med ein gong."
email:
  subject: Nokon har meldt at du har mista mobilen
  body: |
    Hei!

    {at} vart det meldt at mobilen som høyrer til brukaren din i Operatørportalen, er mista. Når éin administrator til stadfestar det, gjeld ikkje mobilen lenger, og du registrerer ein ny ved neste innlogging.

    Var det ikkje deg? Då må du kontakte {utility} med ein gong.

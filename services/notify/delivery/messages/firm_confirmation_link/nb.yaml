email:
  subject: Stemmer opplysningene om foretaket fortsatt?
  body: |
    Hei!

    En gang i året ber vi foretakene om å se over det {utility} har registrert om {firm}: navn, telefon, e-post og fagområder. Stemmer alt, er det nok å trykke på knappen. Stemmer det ikke, logger dere inn og retter det under Foretaket.

    Lenken kan brukes én gang og gjelder til {until}.
  action: Se over og bekreft

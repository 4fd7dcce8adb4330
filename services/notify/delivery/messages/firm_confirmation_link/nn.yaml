email:
  subject: Stemmer opplysningane om føretaket framleis?
  body: |
    Hei!

    Ein gong i året ber vi føretaka om å sjå over det {utility} har registrert om {firm}: namn, telefon, e-post og fagområde. Stemmer alt, er det nok å trykkje på knappen. Stemmer det ikkje, loggar de inn og rettar det under Føretaket.

    Lenkja kan brukast éin gong og gjeld til {until}.
  action: Sjå over og stadfest

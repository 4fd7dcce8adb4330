email:
  subject: "Sak {number}: løyvet kan vere gitt"
  body: |
    Hei!

    Fristen i sak {number} ({type}, {place}) gjekk ut {day}. Følgjer søknaden standardkrava, og ingen part er venta å vere misnøgd, er løyvet rekna som gitt, og klagefristen går (forureiningsforskrifta § {section}). Vurder dette, og gi søkjaren melding.
  action: Opne saka

email:
  subject: "Sak {number} må avgjerast seinast {day}"
  body: |
    Hei!

    Er sak {number} ({type}, {place}) ikkje avgjord innan {day}, kan løyvet reknast som gitt (forureiningsforskrifta § {section}). Fristen kan berre forlengjast før han går ut, og berre ved særlege tilhøve.
  action: Opne saka

email:
  subject: "Sak {number}: tillatelsen kan være gitt"
  body: |
    Hei!

    Fristen i sak {number} ({type}, {place}) gikk ut {day}. Følger søknaden standardkravene, og ingen part antas å være misfornøyd, regnes tillatelsen for gitt, og klagefristen løper (forurensningsforskriften § {section}). Vurder dette, og gi søkeren beskjed.
  action: Åpne saken

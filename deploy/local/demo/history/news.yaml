# Oldest first; `ago` is in working days.
articles:
  - slug: bilder-av-apen-groft
    ago: 55
    title: {nb: Ta bilder før grøften fylles igjen, nn: Ta bilete før grøfta blir fylt att, en: Take photos before you backfill}
    lead:
      nb: Manglende bilder er den vanligste grunnen til at vi sender sluttdokumentasjon i retur.
      nn: Manglande bilete er den vanlegaste grunnen til at vi sender sluttdokumentasjon i retur.
      en: Missing photos are the most common reason why we return final documentation.
    body:
      nb: Vis alle ledninger, skjøter og tilknytningspunktet. Dere kan laste opp bildene fra telefonen mens dere står i grøften.
      nn: Vis alle leidningar, skøytar og tilknytingspunktet. De kan laste opp bileta frå telefonen medan de står i grøfta.
      en: Show every pipe, every joint and the connection point. You can upload the photos from your phone while you are on site.
  - slug: to-lag-i-sone-sor
    ago: 18
    title: {nb: Flere ledige tider i sone sør, nn: Fleire ledige tider i sone sør, en: More time slots in the southern zone}
    lead:
      nb: Sone sør har to lag ute hver arbeidsdag.
      nn: Sone sør har to lag ute kvar arbeidsdag.
      en: The southern zone has two crews out on every working day.
    body:
      nb: Bestill anboring og stenging fra saken, senest klokken 10 tre arbeidsdager før. Portalen viser hvilke tider som er ledige.
      nn: Bestill anboring og stenging frå saka, seinast klokka 10 tre arbeidsdagar før. Portalen viser kva tider som er ledige.
      en: Order tapping and shut-offs from the case, by 10.00 three working days ahead. The portal shows which slots are free.
  - slug: sjekk-innmalingen
    ago: 3
    title: {nb: Sjekk innmålingen før dere leverer, nn: Sjekk innmålinga før de leverer, en: Check your survey before you deliver it}
    lead:
      nb: Portalen leser SOSI, KOF og GMI, og viser feil med linjenummer.
      nn: Portalen les SOSI, KOF og GMI, og viser feil med linjenummer.
      en: The portal reads SOSI, KOF and GMI, and reports faults by line number.
    body:
      nb: Lever i EUREF89 UTM sone 32, med høyde på alle punkter. Se over kartet etter opplastingen, så oppdager dere feil koordinatsystem med en gang.
      nn: Lever i EUREF89 UTM sone 32, med høgd på alle punkt. Sjå over kartet etter opplastinga, så oppdagar de feil koordinatsystem med ein gong.
      en: Deliver in EUREF89 UTM zone 32, with a height for every point. Look at the map after uploading to catch a wrong coordinate system at once.
  - slug: spyling-av-ledningsnettet
    ago: 1
    draft: true
    title: {nb: Vi spyler ledningsnettet i sone nord, nn: Vi spyler leidningsnettet i sone nord, en: We are flushing the mains in the northern zone}
    lead:
      nb: Vannet kan bli misfarget en kort stund.
      nn: Vatnet kan bli misfarga ei kort stund.
      en: The water may be discoloured for a short while.
    body:
      nb: Avtal trykkprøving og desinfeksjon med sonen mens spylingen pågår.
      nn: Avtal trykkprøving og desinfeksjon med sona medan spylinga går føre seg.
      en: Arrange pressure tests and disinfection with the zone while the flushing goes on.

deemed:
  ahead: Avgjer saka seinast {day}. Elles kan løyvet reknast som gitt (forureiningsforskrifta § {section}).
  passed: Fristen gjekk ut {day}. Følgjer søknaden standardkrava, og ingen part er venta å vere misnøgd, er løyvet rekna som gitt. Då går klagefristen (forureiningsforskrifta § {section}).
  flag: Seksvekersfrist
  special: Seksvekersfristen
  special_yes: Det ligg føre særlege forhold, som brukarkonfliktar
  special_help: Dagen løyvet blir rekna for gitt, blir berre flytta ved særlege forhold, og berre om søkjaren blir varsla seinast {day}. Eit brev tel frå det er merkt som sendt.
sent_message:
  deemed_grant_near: Seksvekersfristen nærmar seg
  deemed_grant_passed: Seksvekersfristen er ute

deemed:
  ahead: Avgjer saka seinast {day}. Elles kan løyvet reknast som gitt (forureiningsforskrifta § {section}).
  passed: Fristen gjekk ut {day}. Følgjer søknaden standardkrava, og ingen part er venta å vere misnøgd, er løyvet rekna som gitt. Då går klagefristen (forureiningsforskrifta § {section}).
sent_message:
  deemed_grant_near: Seksvekersfristen nærmar seg
  deemed_grant_passed: Seksvekersfristen er ute

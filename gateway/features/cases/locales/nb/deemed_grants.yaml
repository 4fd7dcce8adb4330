deemed:
  ahead: Avgjør saken senest {day}. Ellers kan tillatelsen regnes for gitt (forurensningsforskriften § {section}).
  passed: Fristen gikk ut {day}. Følger søknaden standardkravene, og ingen part antas å være misfornøyd, regnes tillatelsen for gitt. Da løper klagefristen (forurensningsforskriften § {section}).
sent_message:
  deemed_grant_near: Seksukersfristen nærmer seg
  deemed_grant_passed: Seksukersfristen er ute

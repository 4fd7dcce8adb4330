deemed:
  ahead: Avgjør saken senest {day}. Ellers kan tillatelsen regnes for gitt (forurensningsforskriften § {section}).
  passed: Fristen gikk ut {day}. Følger søknaden standardkravene, og ingen part antas å være misfornøyd, regnes tillatelsen for gitt. Da løper klagefristen (forurensningsforskriften § {section}).
  flag: Seksukersfrist
  special: Seksukersfristen
  special_yes: Det foreligger særlige forhold, som brukerkonflikter
  special_help: Dagen tillatelsen regnes for gitt, flyttes bare ved særlige forhold, og bare hvis søkeren varsles senest {day}. Et brev teller fra det er merket som sendt.
sent_message:
  deemed_grant_near: Seksukersfristen nærmer seg
  deemed_grant_passed: Seksukersfristen er ute

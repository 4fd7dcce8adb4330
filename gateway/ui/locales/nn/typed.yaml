typed:
  back: Det du skreiv sist, er henta fram att.
  left: Dette skreiv du, men det vart ikkje sendt. Kopier det om du treng det.
  unsure: Dette sende du, men nettet fall ut før vi fekk svart. Sjå om det står på sida før du sender det på nytt.
  discard: Forkast
  offline: Utan nett. Det du skriv, er teke vare på her.
  waiting: Skjemaet blir sendt når nettet er tilbake. La sida stå open.
  signed_out: Du er logga ut.

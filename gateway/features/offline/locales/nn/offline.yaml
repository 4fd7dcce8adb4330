offline:
  title: Ikkje samband
  words: Du er utan dekning, eller portalen er nede. Sida kjem når sambandet er tilbake. Bilete og tekst som ligg på telefonen, er trygge.
  jobs: Saker på telefonen
  jobs_words: Denne lista opnar seg òg utan dekning. Bilete du tek, blir sende når du har nett.
  none: De har ingen opne saker eller utkast.
  saved: Sida vart lagra på telefonen
  as_message: Blir sendt som beskjed i saka
  photo_message: Bilete frå arbeidsstaden, teke {when}.
  lose: Noko du har laga på denne eininga, er ikkje sendt enno. Det blir sletta om du loggar ut. Vil du logge ut likevel?
  install: Installer som app
  visits: Avtalar
  search: Søk på adresse, kunde eller nummer

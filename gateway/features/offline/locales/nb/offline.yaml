offline:
  title: Ingen forbindelse
  words: Du er uten dekning, eller portalen er nede. Siden kommer når forbindelsen er tilbake. Bilder og tekst som ligger på telefonen, er trygge.
  jobs: Saker på telefonen
  jobs_words: Denne listen åpner seg også uten dekning. Bilder du tar, sendes når du har nett.
  none: Dere har ingen åpne saker eller utkast.
  saved: Siden ble lagret på telefonen
  as_message: Sendes som beskjed i saken
  photo_message: Bilde fra arbeidsstedet, tatt {when}.
  lose: Noe du har laget på denne enheten, er ikke sendt ennå. Det slettes hvis du logger ut. Vil du logge ut likevel?
  install: Installer som app
  visits: Avtaler
  search: Søk på adresse, kunde eller nummer

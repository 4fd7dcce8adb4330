# Notification preferences.
notifications:
  title: Varsler
  lead: Velg hvordan du vil høre om det som skjer i sakene.
  how: Det som kan vente
  texts: Også på SMS
  new_work: E-post om nytt arbeid
  new_work_help: Hver ny sak fra et foretak, hvert nytt foretak, og svar i saker uten saksbehandler, etter rollene du har.
  gathered: Samlet i én e-post
  gathered_help: Klokka 7 på hverdager.
  days_off: Ingen SMS i helger og på helligdager
  quiet_from: Ingen SMS fra
  quiet_until: til
  quiet_words: Det gjelder alle SMS som ikke haster. Koder og det som gjelder sikkerheten til brukeren din, kommer alltid med en gang.
  save: Lagre
  saved: Lagret. Det gjelder fra neste melding.
  muted: Saker du får færre varsler om
  former_case: Tidligere sak
  always: Det du alltid får
  always_words: Vedtak, frister og annet vi må si fra om, kommer med en gang, også fra saker du får færre varsler om.
  which: Se hva det er
  of_case: Varsler om saken
  to_case: Tilbake til saken
  is_muted: Du får bare varsler om vedtak, frister og annet vi må si fra om.
  is_told: Du får varsler om alt som skjer i saken.
  tell: Varsle meg om alt
  mute: Varsle meg bare om det viktigste

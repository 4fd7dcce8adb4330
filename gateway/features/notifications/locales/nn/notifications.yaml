# Notification preferences.
notifications:
  title: Varsel
  lead: Vel korleis du vil høyre om det som skjer i sakene.
  how: Det som kan vente
  texts: Òg på SMS
  new_work: E-post om nytt arbeid
  new_work_help: Kvar ny sak frå eit føretak, kvart nytt føretak, og svar i saker utan saksbehandlar, etter rollene du har.
  gathered: Samla i éin e-post
  gathered_help: Klokka 7 på kvardagar.
  days_off: Ingen SMS i helger og på heilagdagar
  quiet_from: Ingen SMS frå
  quiet_until: til
  quiet_words: Det gjeld alle SMS som ikkje hastar. Kodar og det som gjeld tryggleiken til brukaren din, kjem alltid med ein gong.
  save: Lagre
  saved: Lagra. Det gjeld frå neste melding.
  muted: Saker du får færre varsel om
  former_case: Tidlegare sak
  always: Det du alltid får
  always_words: Vedtak, fristar og anna vi må seie frå om, kjem med ein gong, òg frå saker du får færre varsel om.
  which: Sjå kva det er
  of_case: Varsel om saka
  to_case: Tilbake til saka
  is_muted: Du får berre varsel om vedtak, fristar og anna vi må seie frå om.
  is_told: Du får varsel om alt som skjer i saka.
  tell: Varsle meg om alt
  mute: Varsle meg berre om det viktigaste

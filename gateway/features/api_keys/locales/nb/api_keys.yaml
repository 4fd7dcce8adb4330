api_keys:
  title: API-nøkler
  lead: Med en nøkkel kan et program dere bruker selv, hente og sende saker for {firm}.
  made: Nøkkelen {name} er laget
  copy_now: Kopier nøkkelen nå. Den vises bare denne ene gangen.
  secret: Nøkkelen
  description: Beskrivelse av API-et for den som lager programmet
  how: Programmet sender den i hver forespørsel, slik
  removed: Nøkkelen er fjernet og kan ikke brukes mer.
  in_use: Nøkler i bruk
  none: Foretaket har ingen nøkler her.
  soon: Går snart ut
  until: Gjelder til {day}
  used: Sist brukt {when}
  never_used: Aldri brukt
  by: Laget av {name} {day}
  remove: Fjern
  remove_named: Fjern {name}
  new: Lag en ny nøkkel
  name: Navn
  name_help: For eksempel navnet på programmet. Det vises i saken når programmet gjør noe.
  may: Hva kan programmet gjøre?
  may_help: Velg ikke mer enn det trenger. Ingen nøkkel kan mer enn en søker.
  valid: Hvor lenge skal den gjelde?
  days: "{count} dager"
  make: Lag nøkkel
  scope:
    cases_read: Lese saker
    cases_write: Sende og endre saker
    documents_read: Lese dokumenter
    documents_write: Laste opp filer
    firm_read: Lese foretakets profil
    fees_read: Lese fakturagrunnlag
    audit_read: Følge sporingsloggen
    webhooks_manage: Sette opp webhooks, som melder fra om endringer i saker
utility_keys:
  lead: Gi vannverkets egne systemer, som ledningsregister og fakturasystem, tilgang til å hente opplysninger.
  none: Vannverket har ingen nøkler.
  name_help: For eksempel navnet på systemet. Det vises i sporingsloggen.
  may_help: Velg ikke mer enn det trenger. «Lese dokumenter» omfatter også interne og skjermede dokumenter. Ingen nøkkel kan endre en sak.
refusal:
  SessionNotFound: Vi finner ikke økten.
  ApiKeyNotFound: Vi finner ikke nøkkelen.
  TooManyApiKeys: Det er ikke plass til flere nøkler.
  ScopeMissing: Nøkkelen gir ikke lov til dette.
refusal_detail:
  TooManyApiKeys: "Fjern en av dem først. Grensen er {most}."
sent_message:
  api_key_created_staff: Ny API-nøkkel hos vannverket
  api_key_expiring_staff: Vannverkets API-nøkkel går snart ut

webhooks:
  title: Webhooks
  lead: Portalen kan gi egne programmer beskjed med en gang en sak endres.
  receivers: Mottakere
  none: Ingen webhooks er satt opp.
  removed: Webhooken er slettet.
  new: Legg til en webhook
  name: Navn
  name_help: For eksempel navnet på programmet som tar imot.
  url: Adresse
  url_help: Du får den av den som lager programmet. Den må begynne med https:// og kunne nås fra internett.
  create: Legg til
  secret_of: Signeringsnøkkel for {name}
  secret: Signeringsnøkkel
  copy_now: Kopier nøkkelen nå. Den vises bare denne ene gangen. Programmet bruker den til å kontrollere at meldingene kommer fra portalen.
  continue: Gå til webhooken
  active: Aktiv
  failing: Feiler
  stopped: Stanset
  pending: "Meldinger som venter: {number}"
  only: "Sender bare: {types}"
  queued: Endringene tas vare på i 35 dager og sendes når du starter den igjen.
  failing_since: Sendingen har feilet siden {when}. Portalen prøver igjen i tre døgn.
  test: Send en test
  retry: Prøv igjen nå
  pause: Stans
  resume: Start igjen
  renew: Forny for ett år
  expires: Gjelder til {when}.
  more: Bytt nøkkel eller slett
  rotate: Lag ny signeringsnøkkel
  rotate_help: Den gamle signeringsnøkkelen virker i ett døgn til, så programmet rekker å bytte.
  delete: Slett webhooken
  delete_help: Sletting fjerner også loggen og meldinger som venter. Det kan ikke angres.
  log: Leveringslogg
  refresh: Oppdater loggen
  nothing_sent: Ingenting er sendt ennå.
  attempts: "{number} forsøk"
  answered: Mottakeren svarte HTTP {status} etter {time} ms.
  next_attempt: Neste forsøk er {when}.
  replay: Send på nytt
  older: Eldre meldinger
  state:
    pending: Venter
    delivered: Levert
    failed: Ikke levert
  done:
    test: Testen sendes nå. Oppdater loggen for å se svaret.
    pause: Webhooken er stanset.
    resume: Webhooken er aktiv. Meldinger som venter, sendes nå.
    replay: Meldingen er lagt i kø på nytt.
  why:
    by_owner: Webhooken er stanset av dere.
    failing: Webhooken ble stanset fordi sendingen feilet i tre døgn.
    gone: Webhooken ble stanset fordi mottakeren ba om det (HTTP 410).
    key_revoked: Webhooken ble stanset fordi API-nøkkelen som satte den opp, er fjernet.
    expired: Webhooken er stanset fordi den ikke er fornyet på ett år.
  failure:
    target_not_allowed: Adressen peker til et internt nett og ble ikke kontaktet.
    name_not_found: Navnet i adressen finnes ikke i DNS.
    connection_failed: Fikk ikke kontakt med mottakeren.
    tls_failed: Sertifikatet eller krypteringen til mottakeren ble ikke godtatt.
    timeout: Mottakeren svarte ikke innen 15 sekunder.
    bad_response: Mottakeren ga ikke et gyldig HTTP-svar.
    secret_unreadable: Portalen kan ikke lese signeringsnøkkelen. Lag en ny.
field:
  webhook_url_invalid: Skriv hele adressen, uten mellomrom og æ, ø og å, for eksempel https://ordre.example/portal.
  webhook_url_credentials: Adressen kan ikke inneholde brukernavn eller passord.
  webhook_url_not_https: Adressen må begynne med https:// og bruke standardporten 443. Den som drifter portalen, kan tillate andre adresser.
  webhook_url_not_public: Adressen må kunne nås fra internett. Interne adresser må først tillates av den som drifter portalen.
  webhook_type_unknown: En av endringstypene finnes ikke.
  webhook_replay_which: Oppgi enten én melding eller et tidspunkt å sende fra.
refusal:
  WebhookNotFound: Vi finner ikke webhooken.
  WebhookDeliveryNotFound: Vi finner ikke meldingen i loggen.
  WebhookPaused: Webhooken er stanset. Start den igjen først.
  TooManyWebhooks: Det er ikke plass til flere webhooks.
  WebhookFirmNotApproved: Webhooks virker bare så lenge foretaket er godkjent.
  WebhookInPractice: Ingenting sendes ut fra øvingen, så du kan ikke legge til en webhook her.
refusal_detail:
  TooManyWebhooks: Slett en av dem først. Grensen er {most}.
sent_message:
  webhook_stopped: Foretakets webhook er stanset
  webhook_stopped_staff: Vannverkets webhook er stanset
  webhook_secret_issued: Ny webhook eller signeringsnøkkel i foretaket
  webhook_secret_issued_staff: Ny webhook eller signeringsnøkkel hos vannverket
  webhook_expiring: En webhook går snart ut i foretaket
  webhook_expiring_staff: En webhook går snart ut hos vannverket

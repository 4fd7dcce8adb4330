webhooks:
  title: Webhooks
  lead: Portalen kan gi eigne program melding med ein gong ei sak blir endra.
  receivers: Mottakarar
  none: Ingen webhooks er sette opp.
  removed: Webhooken er sletta.
  new: Legg til ein webhook
  name: Namn
  name_help: Til dømes namnet på programmet som tek imot.
  url: Adresse
  url_help: Du får henne av den som lagar programmet. Ho må byrje med https:// og kunne nåast frå internett.
  create: Legg til
  secret_of: Signeringsnøkkel for {name}
  secret: Signeringsnøkkel
  copy_now: Kopier nøkkelen no. Han blir berre vist denne eine gongen. Programmet bruker han til å kontrollere at meldingane kjem frå portalen.
  continue: Gå til webhooken
  active: Aktiv
  failing: Feilar
  stopped: Stansa
  pending: "Meldingar som ventar: {number}"
  only: "Sender berre: {types}"
  queued: Endringane blir tekne vare på i 35 dagar og sende når du startar han igjen.
  failing_since: Sendinga har feila sidan {when}. Portalen prøver igjen i tre døgn.
  test: Send ein test
  retry: Prøv igjen no
  pause: Stans
  resume: Start igjen
  renew: Forny for eitt år
  expires: Gjeld til {when}.
  more: Byt nøkkel eller slett
  rotate: Lag ny signeringsnøkkel
  rotate_help: Den gamle signeringsnøkkelen verkar i eitt døgn til, så programmet rekk å byte.
  delete: Slett webhooken
  delete_help: Sletting fjernar også loggen og meldingar som ventar. Det kan ikkje angrast.
  log: Leveringslogg
  refresh: Oppdater loggen
  nothing_sent: Ingenting er sendt enno.
  attempts: "{number} forsøk"
  answered: Mottakaren svarte HTTP {status} etter {time} ms.
  next_attempt: Neste forsøk er {when}.
  replay: Send på nytt
  older: Eldre meldingar
  state:
    pending: Ventar
    delivered: Levert
    failed: Ikkje levert
  done:
    test: Testen blir send no. Oppdater loggen for å sjå svaret.
    pause: Webhooken er stansa.
    resume: Webhooken er aktiv. Meldingar som ventar, blir sende no.
    replay: Meldinga er lagd i kø på nytt.
  why:
    by_owner: Webhooken er stansa av dykk.
    failing: Webhooken vart stansa fordi sendinga feila i tre døgn.
    gone: Webhooken vart stansa fordi mottakaren bad om det (HTTP 410).
    key_revoked: Webhooken vart stansa fordi API-nøkkelen som sette han opp, er fjerna.
    expired: Webhooken er stansa fordi han ikkje er fornya på eitt år.
  failure:
    target_not_allowed: Adressa peikar til eit internt nett og vart ikkje kontakta.
    name_not_found: Namnet i adressa finst ikkje i DNS.
    connection_failed: Fekk ikkje kontakt med mottakaren.
    tls_failed: Sertifikatet eller krypteringa til mottakaren vart ikkje godteken.
    timeout: Mottakaren svarte ikkje innan 15 sekund.
    bad_response: Mottakaren gav ikkje eit gyldig HTTP-svar.
    secret_unreadable: Portalen kan ikkje lese signeringsnøkkelen. Lag ein ny.
field:
  webhook_url_invalid: Skriv heile adressa, utan mellomrom og æ, ø og å, til dømes https://ordre.example/portal.
  webhook_url_credentials: Adressa kan ikkje innehalde brukarnamn eller passord.
  webhook_url_not_https: Adressa må byrje med https:// og bruke standardporten 443. Den som driftar portalen, kan tillate andre adresser.
  webhook_url_not_public: Adressa må kunne nåast frå internett. Interne adresser må først tillatast av den som driftar portalen.
  webhook_type_unknown: Ein av endringstypane finst ikkje.
  webhook_replay_which: Oppgi anten éi melding eller eit tidspunkt å sende frå.
refusal:
  WebhookNotFound: Vi finn ikkje webhooken.
  WebhookDeliveryNotFound: Vi finn ikkje meldinga i loggen.
  WebhookPaused: Webhooken er stansa. Start han igjen først.
  TooManyWebhooks: Det er ikkje plass til fleire webhooks.
  WebhookFirmNotApproved: Webhooks verkar berre så lenge føretaket er godkjent.
  WebhookInPractice: Ingenting blir sendt ut frå øvinga, så du kan ikkje leggje til ein webhook her.
refusal_detail:
  TooManyWebhooks: Slett ein av dei først. Grensa er {most}.
sent_message:
  webhook_stopped: Webhooken til føretaket er stansa
  webhook_stopped_staff: Webhooken til vassverket er stansa
  webhook_secret_issued: Ny webhook eller signeringsnøkkel i føretaket
  webhook_secret_issued_staff: Ny webhook eller signeringsnøkkel hos vassverket
  webhook_expiring: Ein webhook går snart ut i føretaket
  webhook_expiring_staff: Ein webhook går snart ut hos vassverket

api_keys:
  title: API-nøklar
  lead: Med ein nøkkel kan eit program de bruker sjølve, hente og sende saker for {firm}.
  made: Nøkkelen {name} er laga
  copy_now: Kopier nøkkelen no. Han blir berre vist denne eine gongen.
  secret: Nøkkelen
  description: Skildring av API-et for den som lagar programmet
  how: Programmet sender han i kvar førespurnad, slik
  removed: Nøkkelen er fjerna og kan ikkje brukast meir.
  in_use: Nøklar i bruk
  none: Føretaket har ingen nøklar her.
  soon: Går snart ut
  until: Gjeld til {day}
  used: Sist brukt {when}
  never_used: Aldri brukt
  by: Laga av {name} {day}
  remove: Fjern
  remove_named: Fjern {name}
  new: Lag ein ny nøkkel
  name: Namn
  name_help: Til dømes namnet på programmet. Det blir vist i saka når programmet gjer noko.
  may: Kva kan programmet gjere?
  may_help: Vel ikkje meir enn det treng. Ingen nøkkel kan meir enn ein søkjar.
  valid: Kor lenge skal han gjelde?
  days: "{count} dagar"
  make: Lag nøkkel
  scope:
    cases_read: Lese saker
    cases_write: Sende og endre saker
    documents_read: Lese dokument
    documents_write: Laste opp filer
    firm_read: Lese profilen til føretaket
    fees_read: Lese fakturagrunnlag
    audit_read: Følgje sporingsloggen
    webhooks_manage: Setje opp webhooks, som melder frå om endringar i saker
utility_keys:
  lead: Gi systema til vassverket, som leidningsregister og fakturasystem, tilgang til å hente opplysningar.
  none: Vassverket har ingen nøklar.
  name_help: Til dømes namnet på systemet. Det blir vist i sporingsloggen.
  may_help: Vel ikkje meir enn det treng. «Lese dokument» omfattar også interne og skjerma dokument. Ingen nøkkel kan endre ei sak.
refusal:
  SessionNotFound: Vi finn ikkje økta.
  ApiKeyNotFound: Vi finn ikkje nøkkelen.
  TooManyApiKeys: Det er ikkje plass til fleire nøklar.
  ScopeMissing: Nøkkelen gir ikkje lov til dette.
refusal_detail:
  TooManyApiKeys: "Fjern ein av dei først. Grensa er {most}."
sent_message:
  api_key_created_staff: Ny API-nøkkel hos vassverket
  api_key_expiring_staff: API-nøkkelen til vassverket går snart ut

refusal:
  UserNotFound: Vi finn ikkje personen her.
  LastAdministrator: Den siste administratoren kan ikkje takast bort.
  OwnAccount: Dette kan du ikkje gjere med din eigen brukar.
  TwoPersonsNeeded: Personen arbeider òg hos vassverket. To av administratorane der må hjelpe.
  ReleaseNotFound: Vi finn ikkje meldinga om ein mista mobil. Ho kan ha gått ut på tid.
  AlreadyMember: Adressa har alt ein brukar her.
  InvitationNotFound: Vi finn ikkje invitasjonen.
  InvitationNotOpen: Invitasjonen er brukt eller trekt tilbake.
  InvitationForAnother: Invitasjonen gjeld ei anna e-postadresse enn di.
  AccountExists: Adressa har ein brukar frå før.
refusal_detail:
  LastAdministrator: Gi rolla til ein annan først.
  OwnAccount: Ein annan administrator må gjere det.
  InvitationForAnother: Logg inn med brukaren som har adressa invitasjonen vart send til.
  AccountExists: Logg inn for å ta imot invitasjonen.
field:
  national_id: Teksten inneheld eit fødselsnummer eller D-nummer. Ta det bort; portalen lagrar ikkje slike nummer.
  not_a_successor: Personen kan ikkje ta over. Vel ein annan.
users:
  title: Brukarar
  lead: Alle som kan logge inn på vegner av {firm}.
  lead_operator: Brukarane i føretaka hos {utility}.
  search: Søk på namn, e-post eller føretak
  none: Ingen brukarar her.
  seen: Logga inn {when}
  never_seen: Har ikkje logga inn
  never: Aldri
  last_seen: Siste innlogging
  no_mobile: Ikkje registrert
  about: Om brukaren
  state:
    active: Aktiv
    locked: Sperra
  roles: Roller
  roles_help: Vel minst éi.
  change_roles: Endre roller
  save_roles: Lagre rollene
  lost_phone: Mista mobil
  lost_phone_words: Sjekk først kven du snakkar med, til dømes ved oppmøte eller ved å ringje tilbake på eit nummer du kjenner. Personen registrerer ein ny mobil ved neste innlogging, med ei lenkje på e-post.
  lost_phone_two: Sjekk først kven du snakkar med. Ein tredje person, som er administrator, må stadfeste innan eit døgn. Er de færre, må IT-drift fjerne mobilen på serveren. Personen registrerer så ein ny mobil ved neste innlogging, med ei lenkje på e-post.
  checked: Korleis sjekka du kven det er?
  checked_help: Minst ti teikn. Ikkje skriv fødselsnummer.
  release: Fjern den gamle mobilen
  ask_release: Be ein annan stadfeste
  access: Tilgang
  lock: Sperr brukaren
  lock_words: Brukaren blir logga ut med ein gong og kan ikkje handle på vegner av dykk hos {utility} før de opnar igjen. Opne saker og bestillingar står ikkje lenger på brukaren.
  lock_elsewhere: "Sperra gjeld ikkje hos {utilities}, der personen òg er brukar for føretaket."
  locked_words: Brukaren er sperra.
  unlock: Opne for brukaren
  remove: Fjern brukaren
  remove_yes: Ja, fjern brukaren
role_help:
  firm_admin: Inviterer og sperrar brukarar, endrar opplysningane til føretaket.
  applicant: Sender inn saker, svarer på mangelbrev og skriv beskjedar.
  field_worker: Les sakene til føretaket, legg ved filer og skriv beskjedar.
  reader: Les sakene til føretaket.
  caseworker: Behandlar saker.
  approver: Gjer vedtak.
  zone_operator: Følgjer sakene i sona, skriv til føretaka og flyttar saker til ei anna sone.
  duty_officer: Tek imot akutte hendingar.
  editor: Skriv nyhende og held kontaktpunkta ved like.
  firm_registrar: Godkjenner føretak og hjelper brukarane deira.
  archivist: Les saker, registrerer dokument og skjermar dei med heimel.
  administrator: Styrer tilsette, roller og drift.
  auditor: Les saker, føretak, brukarar og sporing, men endrar ingenting.
warning:
  shared_mailbox: Ser ut som ei felles postkasse
  mobile_in_use: Mobilnummeret blir brukt av fleire
warning_words:
  shared_mailbox: Ein brukar skal vere personleg. Bruk helst e-postadressa til personen sjølv, så ingen andre får lenkjer og varsel.
  mobile_in_use: Ein annan brukar har det same mobilnummeret. Deler fleire på ein telefon, veit ingen kven som loggar inn.
invite:
  title: Inviter ein brukar
  words: Vi sender ei personleg lenkje som gjeld i 48 timar. Den nye brukaren vel passord og stadfestar mobilen sin sjølv.
  email: E-postadressa til den du inviterer
  email_help: Adressa til personen sjølv, ikkje ei felles postkasse.
  language: Språk i invitasjonen
  send: Send invitasjonen
  list: Invitasjonar
  none: Ingen er inviterte.
  sent: Invitasjonen er send.
  by: "Send av {name} {when}"
  until: Gjeld til {when}
  again: Send på nytt
  withdraw: Trekk tilbake
  state:
    open: Ventar på svar
    undelivered: E-posten kom ikkje fram
    accepted: Teken imot
    withdrawn: Trekt tilbake
    expired: Gått ut
staff:
  title: Tilsette
  lead: Alle som arbeider i Operatørportalen hos {utility}.
  invite_words: Vi sender ei personleg lenkje til Operatørportalen hos {utility}. Ho gjeld i 48 timar.
  releases: Mista mobilar som ventar på stadfesting
  releases_words: To administratorar må stadfeste innan eit døgn, elles fell meldinga bort. Stadfest berre når du sjølv er trygg på kven det gjeld.
  asked: "Meldt av {name} {when}"
  on_server: "Finst det ingen tredje administrator, må IT-drift køyre dette på serveren:"
  not_you: Nokon andre enn du må stadfeste.
  confirm: Stadfest
join:
  title: Invitasjon til {place}
  lead: "{name} har invitert deg."
  until: Gjeld til
  as: Du er logga inn som {name}.
  accept: Ta imot invitasjonen
  has_account: Du har ein brukar frå før
  has_account_words: Logg inn som vanleg. Så kan du ta imot invitasjonen.
  log_in: Logg inn for å ta imot
  new: Lag din eigen brukar
  mobile_help: Vi sender ein kode på SMS når du loggar inn. Har du utanlandsk nummer, lèt du feltet stå tomt og bruker ein autentiseringsapp.
  send_code: Gå vidare
  finish: Stadfest og bli brukar
  change: Rett opplysningane
  done: Velkommen!
  done_words: Du er no brukar hos {place}.
  act: Gå vidare som {place}

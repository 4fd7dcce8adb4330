refusal:
  UserNotFound: Vi finner ikke personen her.
  LastAdministrator: Den siste administratoren kan ikke tas bort.
  OwnAccount: Dette kan du ikke gjøre med din egen bruker.
  TwoPersonsNeeded: Personen arbeider også hos vannverket. To av administratorene der må hjelpe.
  ReleaseNotFound: Vi finner ikke meldingen om en mistet mobil. Den kan ha gått ut på tid.
  AlreadyMember: Adressen har allerede en bruker her.
  InvitationNotFound: Vi finner ikke invitasjonen.
  InvitationNotOpen: Invitasjonen er brukt eller trukket tilbake.
  InvitationForAnother: Invitasjonen gjelder en annen e-postadresse enn din.
  AccountExists: Adressen har en bruker fra før.
refusal_detail:
  LastAdministrator: Gi rollen til en annen først.
  OwnAccount: En annen administrator må gjøre det.
  InvitationForAnother: Logg inn med brukeren som har adressen invitasjonen ble sendt til.
  AccountExists: Logg inn for å ta imot invitasjonen.
field:
  national_id: Teksten inneholder et fødselsnummer eller D-nummer. Ta det bort; portalen lagrer ikke slike numre.
  not_a_successor: Personen kan ikke ta over. Velg en annen.
users:
  title: Brukere
  lead: Alle som kan logge inn på vegne av {firm}.
  lead_operator: Brukerne i foretakene hos {utility}.
  search: Søk på navn, e-post eller foretak
  none: Ingen brukere her.
  seen: Logget inn {when}
  never_seen: Har ikke logget inn
  never: Aldri
  last_seen: Siste innlogging
  no_mobile: Ikke registrert
  about: Om brukeren
  state:
    active: Aktiv
    locked: Sperret
  roles: Roller
  roles_help: Velg minst én.
  change_roles: Endre roller
  save_roles: Lagre rollene
  lost_phone: Mistet mobil
  lost_phone_words: Sjekk først hvem du snakker med, for eksempel ved oppmøte eller ved å ringe tilbake på et nummer du kjenner. Personen registrerer en ny mobil ved neste innlogging, med en lenke på e-post.
  lost_phone_two: Sjekk først hvem du snakker med. En tredje person, som er administrator, må bekrefte innen et døgn. Er dere færre, må IT-drift fjerne mobilen på serveren. Personen registrerer så en ny mobil ved neste innlogging, med en lenke på e-post.
  checked: Hvordan sjekket du hvem det er?
  checked_help: Minst ti tegn. Ikke skriv fødselsnummer.
  release: Fjern den gamle mobilen
  ask_release: Be en annen bekrefte
  access: Tilgang
  lock: Sperr brukeren
  lock_words: Brukeren logges ut med en gang og kan ikke handle på vegne av dere hos {utility} før dere åpner igjen. Åpne saker og bestillinger står ikke lenger på brukeren.
  lock_elsewhere: "Sperren gjelder ikke hos {utilities}, der personen også er bruker for foretaket."
  locked_words: Brukeren er sperret.
  unlock: Åpne for brukeren
  remove: Fjern brukeren
  remove_yes: Ja, fjern brukeren
role_help:
  firm_admin: Inviterer og sperrer brukere, endrer foretakets opplysninger.
  applicant: Sender inn saker, svarer på mangelbrev og skriver beskjeder.
  field_worker: Leser foretakets saker, legger ved filer og skriver beskjeder.
  reader: Leser foretakets saker.
  caseworker: Behandler saker.
  approver: Fatter vedtak.
  zone_operator: Følger sakene i sonen, skriver til foretakene og flytter saker til en annen sone.
  duty_officer: Tar imot akutte hendelser.
  editor: Skriver nyheter og holder kontaktpunktene ved like.
  firm_registrar: Godkjenner foretak og hjelper brukerne deres.
  archivist: Leser saker, registrerer dokumenter og skjermer dem med hjemmel.
  administrator: Styrer ansatte, roller og drift.
  auditor: Leser saker, foretak, brukere og sporing, men endrer ingenting.
warning:
  shared_mailbox: Ser ut som en felles postkasse
  mobile_in_use: Mobilnummeret brukes av flere
warning_words:
  shared_mailbox: En bruker skal være personlig. Bruk helst personens egen e-postadresse, så ingen andre får lenker og varsler.
  mobile_in_use: En annen bruker har det samme mobilnummeret. Deler flere på en telefon, vet ingen hvem som logger inn.
invite:
  title: Inviter en bruker
  words: Vi sender en personlig lenke som gjelder i 48 timer. Den nye brukeren velger passord og bekrefter mobilen sin selv.
  email: E-postadressen til den du inviterer
  email_help: Personens egen adresse, ikke en felles postkasse.
  language: Språk i invitasjonen
  send: Send invitasjonen
  list: Invitasjoner
  none: Ingen er invitert.
  sent: Invitasjonen er sendt.
  by: "Sendt av {name} {when}"
  until: Gjelder til {when}
  again: Send på nytt
  withdraw: Trekk tilbake
  state:
    open: Venter på svar
    undelivered: E-posten kom ikke fram
    accepted: Tatt imot
    withdrawn: Trukket tilbake
    expired: Gått ut
staff:
  title: Ansatte
  lead: Alle som arbeider i Operatørportalen hos {utility}.
  invite_words: Vi sender en personlig lenke til Operatørportalen hos {utility}. Den gjelder i 48 timer.
  releases: Mistede mobiler som venter på bekreftelse
  releases_words: To administratorer må bekrefte innen et døgn, ellers faller meldingen bort. Bekreft bare når du selv er trygg på hvem det gjelder.
  asked: "Meldt av {name} {when}"
  on_server: "Finnes ingen tredje administrator, må IT-drift kjøre dette på serveren:"
  not_you: Noen andre enn du må bekrefte.
  confirm: Bekreft
join:
  title: Invitasjon til {place}
  lead: "{name} har invitert deg."
  until: Gjelder til
  as: Du er logget inn som {name}.
  accept: Ta imot invitasjonen
  has_account: Du har en bruker fra før
  has_account_words: Logg inn som vanlig. Så kan du ta imot invitasjonen.
  log_in: Logg inn for å ta imot
  new: Lag din egen bruker
  mobile_help: Vi sender en kode på SMS når du logger inn. Har du utenlandsk nummer, lar du feltet stå tomt og bruker en autentiseringsapp.
  send_code: Gå videre
  finish: Bekreft og bli bruker
  change: Rett opplysningene
  done: Velkommen!
  done_words: Du er nå bruker hos {place}.
  act: Gå videre som {place}

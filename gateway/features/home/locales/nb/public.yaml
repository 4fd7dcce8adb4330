front:
  title: Vann og avløp for fagfolk
  heading: Søk, meld og følg saken på ett sted
  lead: Portalen er veien inn til {utility} for rørleggere, entreprenører og konsulenter.
  register: Registrer foretak
  to_cases: Til sakene våre
  send_in: Hva vil dere sende inn?
  whole_catalogue: Hele katalogen
  how: Slik virker det
  step:
    register: Registrer foretaket. Vi godkjenner det før dere sender inn første gang.
    choose: Velg sakstype og fyll ut steg for steg. Alt lagres underveis.
    answer: Mangler noe, får dere beskjed, og svarer rett i saken.
    follow: Følg saken og finn alle dokumentene samlet, helt til vedtaket er fattet.
    order: Bestill stenging, påsetting og kontroll i saken når den er godkjent.
    deliver: Lever bilder og innmåling fra telefonen, og meld arbeidet ferdig.
  manual: Les brukerveiledningen
  private: Privatpersoner finner sine skjemaer på nettsidene til kommunen.
find:
  title: Finn foretaket
  lead: Sjekk om foretaket er registrert hos oss, og åpne portalen.
  label: Navn på foretaket eller organisasjonsnummer
  hits:
    one: Ett treff
    other: '{count} treff'
  approved: Godkjent
  waiting: Venter på godkjenning
  open: Åpne Entreprenørportalen
  not_found: Finner du ikke foretaket ditt?
  register_here: Foretaket er ikke registrert ennå. Registrer det her, det tar noen minutter.
firm:
  orgnr: Org.nr.
  archive_letter: Vedtaksbrevet går ikke til arkivet fra portalen. Last det ned, og journalfør det i arkivsystemet.
  status:
    registering: Under registrering
    waiting: Venter på godkjenning
    approved: Godkjent
    rejected: Avslått
    suspended: Sperret
role:
  firm_admin: Brukeradministrator
  applicant: Søker
  field_worker: Feltarbeider
  reader: Leser
  caseworker: Saksbehandler
  approver: Godkjenner
  zone_operator: Soneoperatør
  duty_officer: Vakt
  editor: Redaktør
  firm_registrar: Foretaksregistrator
  archivist: Arkivar
  administrator: Administrator
  auditor: Revisor
registry:
  unknown: Finnes ikke i Enhetsregisteret
  deleted: Slettet i Enhetsregisteret
  bankrupt: Konkurs
  winding_up: Under avvikling
  not_in_foretaksregisteret: Ikke i Foretaksregisteret
register:
  title: Registrer foretaket
  lead: Fyll ut skjemaet, bekreft mobil og e-post, så behandler {utility} søknaden.
  firm: Foretaket
  orgnr: Organisasjonsnummer
  orgnr_help: Ni siffer. Vi henter navnet fra Enhetsregisteret.
  look_up: Hent fra Enhetsregisteret
  asking: Slår opp …
  away: Enhetsregisteret svarer ikke nå. Skriv opplysningene selv. Vi kontrollerer dem når registeret svarer igjen.
  none: Fant ingen med dette nummeret i Enhetsregisteret.
  found: 'Funnet:'
  name: Navn på foretaket
  municipality: Kommune
  phone: Telefon
  post: E-post til foretaket
  post_help: Hit sender vi brev og vedtak.
  invoice: E-post for faktura
  professions: Fagområder
  professions_help: Velg alle som gjelder. De avgjør hva dere kan sende inn.
  admin: Brukeradministrator
  admin_help: Du som registrerer, blir brukeradministrator og kan legge til kolleger. Kontoen er personlig.
  admin_name: Navnet ditt
  admin_email: E-posten din
  admin_email_help: Bruk din egen adresse, ikke en felles postkasse. Du logger inn med den.
  admin_mobile: Mobilnummeret ditt
  password: Passord
  password_help: Minst 10 tegn. Gjerne en setning.
  language: Språk i meldinger til deg
  then: Hva skjer så?
  then_words: Du bekrefter mobilnummer og e-post. Deretter ser {utility} på søknaden, og du får svar på e-post.
  send: Send registreringen
  prove: Bekreft mobil og e-post
  prove_lead: Begge må bekreftes før vi kan behandle søknaden.
  step_mobile: Bekreft mobilnummeret
  step_email: Bekreft e-postadressen
  proven: Bekreftet
  code_sent: Vi har sendt en kode på SMS til
  confirm: Bekreft
  email_sent: Vi har sendt deg en e-post. Åpne lenken i den for å bekrefte adressen.
  email_press: Trykk på knappen for å bekrefte at e-postadressen er din.
  email_confirm: Ja, dette er min adresse
  done: Mobil og e-post er bekreftet
  waiting: Søknaden ligger nå hos {utility}. Du får svar på e-post.
  meanwhile: Mens du venter
  meanwhile_words: Du kan logge inn og skrive utkast allerede nå. Innsending åpner når foretaket er godkjent.
  expected: "Vi regner med å svare innen {day}."
catalogue:
  title: Katalog
  lead: Alt dere kan sende inn, hvem det er for, og hvor lang tid det tar.
  class:
    notice: Melding
    application: Søknad
    statement: Uttalelse
  opens: Åpner {day}
  closed: Ikke åpen for nye saker
  missing: Savner du et skjema?
  private: Skjemaer for privatpersoner ligger på nettsidene til kommunen.
  before: Før du begynner
  steps: Dette spør vi om
  steps_lead: Du fyller ut ett steg om gangen og kan ta pause når du vil.
  sign_in: Logg inn for å begynne.
  not_yours: Denne sakstypen er for andre fagområder enn dem foretaket er registrert med.
  start: Start utfylling
  saved_as_you_go: Alt lagres underveis.
  for_whom: Hvem kan sende inn
  how_long: Svar
  code: Kode
  manual: Veiledning for denne sakstypen
news:
  title: Nyheter
  latest: Siste nytt
  all: Alle nyheter
  lead: Nytt om portalen, frister og planlagt nedetid.
  none: Ingen nyheter ennå.
  rss: Abonner (RSS)
  published: Publisert {day}
  updated: Oppdatert {day}
  corrected: 'Rettet {day}:'

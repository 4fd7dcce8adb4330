front:
  title: Vatn og avløp for fagfolk
  heading: Søk, meld og følg saka på éin stad
  lead: Portalen er vegen inn til {utility} for røyrleggjarar, entreprenørar og konsulentar.
  register: Registrer føretak
  to_cases: Til sakene våre
  send_in: Kva vil de sende inn?
  whole_catalogue: Heile katalogen
  how: Slik verkar det
  step:
    register: Registrer føretaket. Vi godkjenner det før de sender inn første gong.
    choose: Vel sakstype og fyll ut steg for steg. Alt blir lagra undervegs.
    answer: Manglar noko, får de beskjed, og svarer rett i saka.
    follow: Følg saka og finn alle dokumenta samla, heilt til vedtaket er gjort.
    order: Bestill stenging, påsetjing og kontroll i saka når ho er godkjend.
    deliver: Lever bilete og innmåling frå telefonen, og meld arbeidet ferdig.
  manual: Les brukarrettleiinga
  private: Privatpersonar finn skjemaa sine på nettsidene til kommunen.
find:
  title: Finn føretaket
  lead: Sjekk om føretaket er registrert hos oss, og opne portalen.
  label: Namn på føretaket eller organisasjonsnummer
  hits:
    one: Eitt treff
    other: '{count} treff'
  approved: Godkjent
  waiting: Ventar på godkjenning
  open: Opne Entreprenørportalen
  not_found: Finn du ikkje føretaket ditt?
  register_here: Føretaket er ikkje registrert enno. Registrer det her, det tek nokre minutt.
firm:
  orgnr: Org.nr.
  archive_letter: Vedtaksbrevet går ikkje til arkivet frå portalen. Last det ned, og journalfør det i arkivsystemet.
  status:
    registering: Under registrering
    waiting: Ventar på godkjenning
    approved: Godkjent
    rejected: Avslått
    suspended: Sperra
role:
  firm_admin: Brukaradministrator
  applicant: Søkjar
  field_worker: Feltarbeidar
  reader: Lesar
  caseworker: Saksbehandlar
  approver: Godkjennar
  zone_operator: Soneoperatør
  duty_officer: Vakt
  editor: Redaktør
  firm_registrar: Føretaksregistrator
  archivist: Arkivar
  administrator: Administrator
  auditor: Revisor
registry:
  unknown: Finst ikkje i Einingsregisteret
  deleted: Sletta i Einingsregisteret
  bankrupt: Konkurs
  winding_up: Under avvikling
  not_in_foretaksregisteret: Ikkje i Føretaksregisteret
register:
  title: Registrer føretaket
  lead: Fyll ut skjemaet, stadfest mobil og e-post, så behandlar {utility} søknaden.
  firm: Føretaket
  orgnr: Organisasjonsnummer
  orgnr_help: Ni siffer. Vi hentar namnet frå Einingsregisteret.
  look_up: Hent frå Einingsregisteret
  asking: Slår opp …
  away: Einingsregisteret svarer ikkje no. Skriv opplysningane sjølv. Vi kontrollerer dei når registeret svarer igjen.
  none: Fann ingen med dette nummeret i Einingsregisteret.
  found: 'Funne:'
  name: Namn på føretaket
  municipality: Kommune
  phone: Telefon
  post: E-post til føretaket
  post_help: Hit sender vi brev og vedtak.
  invoice: E-post for faktura
  professions: Fagområde
  professions_help: Vel alle som gjeld. Dei avgjer kva de kan sende inn.
  admin: Brukaradministrator
  admin_help: Du som registrerer, blir brukaradministrator og kan leggje til kollegaer. Kontoen er personleg.
  admin_name: Namnet ditt
  admin_email: E-posten din
  admin_email_help: Bruk di eiga adresse, ikkje ei felles postkasse. Du loggar inn med ho.
  admin_mobile: Mobilnummeret ditt
  password: Passord
  password_help: Minst 10 teikn. Gjerne ei setning.
  language: Språk i meldingar til deg
  then: Kva skjer så?
  then_words: Du stadfestar mobilnummer og e-post. Deretter ser {utility} på søknaden, og du får svar på e-post.
  send: Send registreringa
  prove: Stadfest mobil og e-post
  prove_lead: Begge må stadfestast før vi kan behandle søknaden.
  step_mobile: Stadfest mobilnummeret
  step_email: Stadfest e-postadressa
  proven: Stadfesta
  code_sent: Vi har sendt ein kode på SMS til
  confirm: Stadfest
  email_sent: Vi har sendt deg ein e-post. Opne lenkja i han for å stadfeste adressa.
  email_press: Trykk på knappen for å stadfeste at e-postadressa er di.
  email_confirm: Ja, dette er adressa mi
  done: Mobil og e-post er stadfesta
  waiting: Søknaden ligg no hos {utility}. Du får svar på e-post.
  meanwhile: Medan du ventar
  meanwhile_words: Du kan logge inn og skrive utkast alt no. Innsending opnar når føretaket er godkjent.
  expected: "Vi reknar med å svare innan {day}."
catalogue:
  title: Katalog
  lead: Alt de kan sende inn, kven det er for, og kor lang tid det tek.
  class:
    notice: Melding
    application: Søknad
    statement: Fråsegn
  opens: Opnar {day}
  closed: Ikkje open for nye saker
  missing: Saknar du eit skjema?
  private: Skjema for privatpersonar ligg på nettsidene til kommunen.
  before: Før du byrjar
  steps: Dette spør vi om
  steps_lead: Du fyller ut eitt steg om gongen og kan ta pause når du vil.
  sign_in: Logg inn for å byrje.
  not_yours: Denne sakstypen er for andre fagområde enn dei føretaket er registrert med.
  start: Start utfylling
  saved_as_you_go: Alt blir lagra undervegs.
  for_whom: Kven kan sende inn
  how_long: Svar
  code: Kode
  manual: Rettleiing for denne sakstypen
news:
  title: Nyhende
  latest: Siste nytt
  all: Alle nyhende
  lead: Nytt om portalen, fristar og planlagd nedetid.
  none: Ingen nyhende enno.
  rss: Abonner (RSS)
  published: Publisert {day}
  updated: Oppdatert {day}
  corrected: 'Retta {day}:'

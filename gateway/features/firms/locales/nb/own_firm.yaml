# A firm's own profile, utilities and qualifications.
own_firm:
  for_developers: "For utviklere:"
  name_waits: Det nye navnet venter på godkjenning. Fram til da heter dere {name}.
  professions_wait: 'Nye fagområder venter på godkjenning. Fram til da er dere registrert med: {professions}.'
  title: Foretaket
  profile: Profil
  utilities: Vannverk
  qualifications: Kompetanse
  saved: Lagret.
  not_in:
    waiting: '{utility} har ikke godkjent foretaket ennå'
    suspended: '{utility} har sperret foretaket for innsending'
    rejected: '{utility} har ikke godkjent foretaket'
    merged: Foretaket er slått sammen med et annet
    registering: Registreringen er ikke ferdig
  not_in_words: Dere kan logge inn, lese og skrive utkast, men ikke sende inn.
  reason: 'Begrunnelse: {reason}'
  bounced: Vi får ikke levert e-post til dere
  bounced_words: '{purpose}: {email} har vært avvist siden {day}. Oppgi en annen adresse under.'
  email:
    post: E-post for brev og vedtak
    invoice: E-post for faktura
    contact: E-post for spørsmål om foretaket
  emails: E-postadresser
  emails_help: En ny adresse tas i bruk når noen har åpnet lenken vi sender til den.
  under_way: Venter på at {email} blir bekreftet. Lenken gjelder til {until}.
  language: Språk i brev
  save: Lagre
  confirm: Stemmer alt?
  confirmed: Opplysningene ble sist bekreftet {day}. Vi spør dere en gang i året.
  never_confirmed: Opplysningene er ikke bekreftet ennå.
  confirm_button: Alt stemmer
  ask_admin: En brukeradministrator i foretaket kan endre opplysningene.
  utilities_lead: Hvert vannverk godkjenner foretakene selv. Her ser dere hvor {firm} er godkjent.
  not_asked: Ikke søkt
  ask: Søk om godkjenning hos {utility}
  ask_again: Søk på nytt hos {utility}
firm_link:
  address: Bekreft e-postadressen
  press_address: Trykk på knappen for å bekrefte at foretaket leser denne adressen.
  button_address: Ja, adressen er vår
  done_address: '{utility} skriver til {firm} på denne adressen fra nå av.'
  confirmation: Stemmer opplysningene?
  press_confirmation: Trykk på knappen hvis navn, telefon, e-post og fagområder fortsatt stemmer.
  button_confirmation: Alt stemmer
  done_confirmation: Takk. {utility} spør {firm} igjen om et år.
  not_right: 'Noe stemmer ikke: logg inn og rett det'
  done: Bekreftet
  to_firm: Til foretaket
qualification:
  lead: Noen sakstyper krever dokumentert kompetanse. Den gjelder når {utility} har kontrollert dokumentasjonen.
  none: Ingenting er registrert ennå.
  add: Registrer kompetanse
  choose: Velg
  type: Type
  number: Nummer
  holder: Utstedt til
  holder_help: Navnet på personen, når sertifikatet er personlig.
  issued_on: Utstedt
  expires_on: Siste gyldige dag
  expires_help: La stå tomt hvis den ikke går ut.
  proof: Dokumentasjon
  proof_help: PDF eller bilde.
  send: Send til kontroll
  drop: Fjern {title}
  over: Gått ut
  state:
    waiting: Venter på kontroll
    verified: Bekreftet
    refused: Ikke godtatt
  issued: utstedt {day}
  until: gyldig til og med {day}
  see_proof: Se dokumentasjonen
  waiting: Kompetanse som venter
  waiting_lead: Det som har ventet lengst, står først.
  none_waiting: Ingenting venter.
  verify: Bekreft
  refuse: Ikke godta
refusal:
  QualificationNotFound: Vi finner ikke denne kompetansen.
  QualificationNotOpen: Noen har allerede sett på denne kompetansen.
field:
  date_in_future: Datoen kan ikke ligge i framtida.
  date_past: Datoen har passert.

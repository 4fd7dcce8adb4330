# A firm's own profile, utilities and qualifications.
own_firm:
  for_developers: "For utviklarar:"
  name_waits: Det nye namnet ventar på godkjenning. Fram til då heiter de {name}.
  professions_wait: 'Nye fagområde ventar på godkjenning. Fram til då er de registrerte med: {professions}.'
  title: Føretaket
  profile: Profil
  utilities: Vassverk
  qualifications: Kompetanse
  saved: Lagra.
  not_in:
    waiting: '{utility} har ikkje godkjent føretaket enno'
    suspended: '{utility} har sperra føretaket for innsending'
    rejected: '{utility} har ikkje godkjent føretaket'
    merged: Føretaket er slått saman med eit anna
    registering: Registreringa er ikkje ferdig
  not_in_words: De kan logge inn, lese og skrive utkast, men ikkje sende inn.
  reason: 'Grunngiving: {reason}'
  bounced: Vi får ikkje levert e-post til dykk
  bounced_words: '{purpose}: {email} har vore avvist sidan {day}. Oppgi ei anna adresse under.'
  email:
    post: E-post for brev og vedtak
    invoice: E-post for faktura
    contact: E-post for spørsmål om føretaket
  emails: E-postadresser
  emails_help: Ei ny adresse blir teken i bruk når nokon har opna lenkja vi sender til ho.
  under_way: Ventar på at {email} blir stadfesta. Lenkja gjeld til {until}.
  language: Språk i brev
  save: Lagre
  confirm: Stemmer alt?
  confirmed: Opplysningane blei sist stadfesta {day}. Vi spør dykk ein gong i året.
  never_confirmed: Opplysningane er ikkje stadfesta enno.
  confirm_button: Alt stemmer
  ask_admin: Ein brukaradministrator i føretaket kan endre opplysningane.
  utilities_lead: Kvart vassverk godkjenner føretaka sjølv. Her ser de kvar {firm} er godkjent.
  not_asked: Ikkje søkt
  ask: Søk om godkjenning hos {utility}
  ask_again: Søk på nytt hos {utility}
firm_link:
  address: Stadfest e-postadressa
  press_address: Trykk på knappen for å stadfeste at føretaket les denne adressa.
  button_address: Ja, adressa er vår
  done_address: '{utility} skriv til {firm} på denne adressa frå no av.'
  confirmation: Stemmer opplysningane?
  press_confirmation: Trykk på knappen viss namn, telefon, e-post og fagområde framleis stemmer.
  button_confirmation: Alt stemmer
  done_confirmation: Takk. {utility} spør {firm} igjen om eit år.
  not_right: 'Noko stemmer ikkje: logg inn og rett det'
  done: Stadfesta
  to_firm: Til føretaket
qualification:
  lead: Nokre sakstypar krev dokumentert kompetanse. Ho gjeld når {utility} har kontrollert dokumentasjonen.
  none: Ingenting er registrert enno.
  add: Registrer kompetanse
  choose: Vel
  type: Type
  number: Nummer
  holder: Utferda til
  holder_help: Namnet på personen, når sertifikatet er personleg.
  issued_on: Utferda
  expires_on: Siste gyldige dag
  expires_help: La stå tomt viss det ikkje går ut.
  proof: Dokumentasjon
  proof_help: PDF eller bilete.
  send: Send til kontroll
  drop: Fjern {title}
  over: Gått ut
  state:
    waiting: Ventar på kontroll
    verified: Stadfesta
    refused: Ikkje godteke
  issued: utferda {day}
  until: gyldig til og med {day}
  see_proof: Sjå dokumentasjonen
  waiting: Kompetanse som ventar
  waiting_lead: Det som har venta lengst, står først.
  none_waiting: Ingenting ventar.
  verify: Stadfest
  refuse: Ikkje godta
refusal:
  QualificationNotFound: Vi finn ikkje denne kompetansen.
  QualificationNotOpen: Nokon har allereie sett på denne kompetansen.
field:
  date_in_future: Datoen kan ikkje liggje i framtida.
  date_past: Datoen har passert.

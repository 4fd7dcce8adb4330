wording:
  letters: Brev vi sender
  letters_lead: Endre ordlyden i vedtak og andre brev. Lista har òg brev for modular og sakstypar som er slått av.
  to_messages: Endre ordlyden i meldingane
  reworded_in: Eigen tekst på {languages}
  edit: Endre teksten på {language}
  fixed: Teksten kan ikkje endrast, fordi meldinga gjeld tryggleik eller vakt.
  title: 'Ordlyd: {name}'
  lead: Kvart språk har sin eigen tekst. Det som alt er sendt, blir ikkje endra.
  languages: Språket i teksten
  saved: Ordlyden er lagra og gjeld frå no.
  ignored: Teksten de lagra, passar ikkje lenger. Standardteksten blir send i staden. Den gamle teksten står under Utgåver.
  statutory: Lova krev denne opplysninga. Du kan skrive henne om, men ikkje fjerne henne.
  placeholders: Flettefelt
  insert: Set inn
  required: Må vere med
  default: Standardtekst
  save: Lagre ordlyden
  show_preview: Førehandsvis
  preview: Førehandsvising
  fictional: Med oppdikta opplysningar.
  unsaved: Ikkje lagra enno. Med oppdikta opplysningar.
  no_preview: Rett feila for å sjå teksten.
  length: '{length} teikn.'
  costly: 'Desse teikna gjer at ein SMS rommar 70 teikn i staden for 160: {characters}'
  versions: Utgåver
  version: Utgåve {number}
  in_use: I bruk
  show_version: Vis tekstane i utgåve {number}
  restore: Bruk utgåve {number} igjen
  restore_default: Gå tilbake til standardteksten
  no_versions: De bruker standardteksten.
  role:
    sms: SMS
    subject: Emne i e-posten
    body: Tekst i e-posten
    action: Knapp i e-posten
    title: Tittel
    heading: Overskrift
    paragraph: Avsnitt
  letter:
    receipt: Kvittering
    deficiency: Mangelbrev
    interim: Førebels svar
    decision: Vedtak
    acceptance: Svar på melding
    statement: Førehandsfråsegn
    closing: Avslutning utan svar
    appeal: Oversending av klage
    firm_decision: Vedtak om føretak
    completion: Ferdigbrev
  placeholder:
    absent: Den som er borte
    address: Den nye e-postadressa
    advice: Råd til publikum
    answer: Svaret frå føretaket
    appeal: Setning om klagefristen
    asked: Dagen vi bad om opplysningar
    before: Tidlegare tidspunkt
    blocks: Det som er stengt
    body: Klageinstans
    by: Den som gjorde det
    case: Saka det gjeld
    certificate: Bevisnummer
    client: Tiltakshavar
    closes: Dagen saka kan bli avslutta
    completeness: Setning om kva som er svara på
    completion_letter: Setning med lenkje til ferdigbrevet
    count: Tal
    day: Dato
    details: Kva som er endra
    cases: Sakene det gjeld
    deadline: Frist
    due: Svarfrist
    duties: Oppgåver som står att
    duty: Oppgåva
    months: Talet på månader
    ends: Sluttidspunkt
    expected: Setning om når vi svarer
    filename: Filnamn
    firm: Føretak
    former: Tidlegare føretak
    pending: Det som står att i saka
    gone: Føretaket som er slått saman
    gone_orgnr: Org.nr. til det samanslåtte føretaket
    items: Lista med punkt
    kind: Type arbeid
    late: Merknad om for sein klage
    lead: Ingress
    left: Setning om kva som står att
    left_out: Det som vart utelate
    link: Lenkje til portalen
    missing: Det som manglar
    name: Føretaket som vil ta over
    note: Merknad
    now: Setning om kva som skjer no
    number: Saksnummer
    numbers: Nummera på dei nye punkta
    order: Bestillingsnummer
    orgnr: Organisasjonsnummer
    outcome: Resultat
    parts: Delane det gjeld
    plan: Tidlegare tid, når vatnet blir sett på, og om føretaket må varsle
    place: Adresse eller stad
    professions: Fag
    question: Spørsmålet
    reason: Grunngjeving
    received: Når vi fekk saka
    rule: Namnet på regelen
    said: Forklaringa frå føretaket eller oss
    senders: Kven som kan sende inn
    settled: Utfallet av førespurnaden
    starts: Starttidspunkt
    step: Kva som er gjort med klaga
    time_limit: Fristen det gjeld
    title: Tittel
    type: Sakstype
    unit: Eining
    until: Gjeld til
    utility: Namnet på vassverket
    version: Utgåve av regelen
    wanted: Ønskt namn
    weeks: Klagefrist i veker
    what: Kva det gjeld
    when: Tidspunkt
    why: Årsak
    window: Avtala tid
    zone: Sone
    amount: beløp i kroner
    section: paragraf
refusal:
  WordingNotFound: Teksten finst ikkje, eller kan ikkje endrast.
field:
  wording_not_editable: Denne teksten kan ikkje endrast.
  wording_empty: Skriv ein tekst. Feltet kan ikkje vere tomt.
  wording_statutory: Lova krev at vedtaket opplyser om dette. Skriv ei heil setning.
  wording_citation: Ta med tilvisinga til forvaltningslova § {sections}.
  wording_brace: Krøllparentesar kan berre stå rundt eit flettefelt, skrive nøyaktig som i lista under feltet.
  wording_unknown_placeholder: '{names} kan ikkje brukast her. Vel eit flettefelt frå lista under feltet, eller fjern det.'
  wording_missing_placeholder: Teksten må ha med {names}, elles manglar mottakaren noko viktig. Set det inn frå lista under feltet.
  wording_link_joined: Set mellomrom før og etter lenkja, elles verkar ho ikkje.
trail:
  did:
    wording_saved: Ordlyd endra
    wording_restored: Ordlyd henta tilbake

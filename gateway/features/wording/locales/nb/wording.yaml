wording:
  letters: Brev vi sender
  letters_lead: Endre ordlyden i vedtak og andre brev. Listen har også brev for moduler og sakstyper som er slått av.
  to_messages: Endre ordlyden i meldingene
  reworded_in: Egen tekst på {languages}
  edit: Endre teksten på {language}
  fixed: Teksten kan ikke endres, fordi meldingen gjelder sikkerhet eller vakt.
  title: 'Ordlyd: {name}'
  lead: Hvert språk har sin egen tekst. Det som alt er sendt, blir ikke endret.
  languages: Språket i teksten
  saved: Ordlyden er lagret og gjelder fra nå.
  ignored: Teksten dere lagret, passer ikke lenger. Standardteksten sendes i stedet. Den gamle teksten står under Utgaver.
  statutory: Loven krever denne opplysningen. Du kan skrive den om, men ikke fjerne den.
  placeholders: Flettefelt
  insert: Sett inn
  required: Må være med
  default: Standardtekst
  save: Lagre ordlyden
  show_preview: Forhåndsvis
  preview: Forhåndsvisning
  fictional: Med oppdiktede opplysninger.
  unsaved: Ikke lagret ennå. Med oppdiktede opplysninger.
  no_preview: Rett feilene for å se teksten.
  length: '{length} tegn.'
  costly: 'Disse tegnene gjør at en SMS rommer 70 tegn i stedet for 160: {characters}'
  versions: Utgaver
  version: Utgave {number}
  in_use: I bruk
  show_version: Vis tekstene i utgave {number}
  restore: Bruk utgave {number} igjen
  restore_default: Gå tilbake til standardteksten
  no_versions: Dere bruker standardteksten.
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
    interim: Foreløpig svar
    decision: Vedtak
    acceptance: Svar på melding
    statement: Forhåndsuttalelse
    closing: Avslutning uten svar
    appeal: Oversendelse av klage
    firm_decision: Vedtak om foretak
    completion: Ferdigbrev
  placeholder:
    absent: Den som er borte
    address: Den nye e-postadressen
    advice: Råd til publikum
    answer: Foretakets svar
    appeal: Setning om klagefristen
    asked: Dagen vi ba om opplysninger
    before: Tidligere tidspunkt
    blocks: Det som er stengt
    body: Klageinstans
    by: Den som gjorde det
    case: Saken det gjelder
    certificate: Bevisnummer
    client: Tiltakshaver
    closes: Dagen saken kan bli avsluttet
    completeness: Setning om hva som er besvart
    completion_letter: Setning med lenke til ferdigbrevet
    count: Antall
    day: Dato
    details: Hva som er endret
    cases: Sakene det gjelder
    deadline: Frist
    due: Svarfrist
    duties: Oppgaver som gjenstår
    duty: Oppgaven
    months: Antall måneder
    ends: Sluttidspunkt
    expected: Setning om når vi svarer
    filename: Filnavn
    firm: Foretak
    former: Tidligere foretak
    pending: Det som gjenstår i saken
    gone: Foretaket som er slått sammen
    gone_orgnr: Org.nr. til det sammenslåtte foretaket
    items: Listen med punkter
    kind: Type arbeid
    late: Merknad om for sen klage
    lead: Ingress
    left: Setning om hva som gjenstår
    left_out: Det som ble utelatt
    link: Lenke til portalen
    missing: Det som mangler
    name: Foretaket som vil overta
    note: Merknad
    now: Setning om hva som skjer nå
    number: Saksnummer
    numbers: Numrene på de nye punktene
    order: Bestillingsnummer
    orgnr: Organisasjonsnummer
    outcome: Resultat
    parts: Delene det gjelder
    plan: Tidligere tid, når vannet settes på, og om foretaket må varsle
    place: Adresse eller sted
    professions: Fag
    question: Spørsmålet
    reason: Begrunnelse
    received: Når vi mottok saken
    rule: Navnet på regelen
    said: Foretakets eller vår forklaring
    senders: Hvem som kan sende inn
    settled: Utfallet av forespørselen
    starts: Starttidspunkt
    step: Hva som er gjort med klagen
    time_limit: Fristen det gjelder
    title: Tittel
    type: Sakstype
    unit: Enhet
    until: Gjelder til
    utility: Navnet på vannverket
    version: Utgave av regelen
    wanted: Ønsket navn
    weeks: Klagefrist i uker
    what: Hva det gjelder
    when: Tidspunkt
    why: Årsak
    window: Avtalt tid
    zone: Sone
    amount: beløp i kroner
    section: paragraf
refusal:
  WordingNotFound: Teksten finnes ikke, eller kan ikke endres.
field:
  wording_not_editable: Denne teksten kan ikke endres.
  wording_empty: Skriv en tekst. Feltet kan ikke være tomt.
  wording_statutory: Loven krever at vedtaket opplyser om dette. Skriv en hel setning.
  wording_citation: Behold henvisningen til forvaltningsloven § {sections}.
  wording_brace: Krøllparenteser kan bare stå rundt et flettefelt, skrevet nøyaktig som i listen under feltet.
  wording_unknown_placeholder: '{names} kan ikke brukes her. Velg et flettefelt fra listen under feltet, eller fjern det.'
  wording_missing_placeholder: Teksten må ha med {names}, ellers mangler mottakeren noe viktig. Sett det inn fra listen under feltet.
  wording_link_joined: Sett mellomrom før og etter lenken, ellers virker den ikke.
trail:
  did:
    wording_saved: Ordlyd endret
    wording_restored: Ordlyd gjenopprettet

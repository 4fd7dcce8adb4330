common:
  number: Saksnummer
  date: Dato
  type: Sakstype
  client: Gjelder for
  place: Eiendom
  title: Prosjekt
  reference: "Deres ref."
  firms_reference: "Foretakets ref."
  handled_by: Saksbehandler
  copy: Kopi
  orgnr: "Org.nr. {orgnr}"
  attention: "v/ {name}"
  page: Side
  of: av
  greeting: Med vennlig hilsen
  unsigned: Brevet er elektronisk godkjent og har derfor ingen underskrift.
  questions: Spørsmål om saken
  not_sent: Forhåndsvisning, ikke sendt
  quote: "Oppgi saksnummer {number}."
receipt:
  filename: Kvittering
  title: Kvittering på mottatt sak
  received: "Vi mottok saken {received}. Den er registrert med saksnummer {number}."
  expected: "Vi regner med å svare innen {day}. Mangler det noe, får dere beskjed, og tiden vi venter på svar, kommer i tillegg."
  wait: Kvitteringen er ikke en tillatelse. Vent til dere har fått svar på saken.
  may_start: Dere kan starte arbeidet uten å vente på svar. Arbeid på det offentlige nettet kan først bestilles når vi har svart.
  work_done: Saken gjelder arbeid som alt er gjort. Kvitteringen er ikke en godkjenning av arbeidet.
  not_permission: Kvitteringen er ikke en tillatelse. Arbeidet kan ikke starte før dere har fått svar på saken.
  next_heading: Hva skjer nå?
  next: Saken går til en saksbehandler. Dere får beskjed når noe skjer, og kan når som helst følge saken og ettersende dokumenter i Entreprenørportalen.
  next_zone: "Saken går til {zone}, som har ansvar for området. Dere får beskjed når noe skjer, og kan når som helst følge saken og ettersende dokumenter i Entreprenørportalen."
  summary_heading: Dette sendte dere inn
  field: Opplysning
  value: Svar
deficiency:
  filename: Mangelbrev
  title: Vi trenger mer for å behandle saken
  intro.one: "Vi har gått gjennom saken. Før vi kan behandle den videre, må vi ha svar på punktet nedenfor."
  intro.other: "Vi har gått gjennom saken. Før vi kan behandle den videre, må vi ha svar på punktene nedenfor."
  due: "Svarfrist: {deadline}"
  minor: Saksbehandlingstiden står stille mens vi venter, og løper videre når vi har fått svar.
  major: Manglene er så vesentlige at saksbehandlingstiden først begynner å løpe når vi har fått alt.
  items_heading: Dette mangler
  number: Nr.
  what: Hva vi trenger
  about: "Gjelder: {what}"
  file: "{name} (dokument {number} i saken)"
  marked: "Stedet er merket på side {page} av dokumentet. Åpne punktet i Entreprenørportalen for å se det."
  enclosures_heading: Vedlegg
  added_files: Vi har lagt nye vedlegg til mangelbrevet. Dette brevet viser alt vi fortsatt venter på.
  added_items: "Vi har utvidet mangelbrevet med punkt {numbers}. Dette brevet viser alt vi fortsatt venter på."
  how_heading: Slik svarer dere
  how: Åpne saken i Entreprenørportalen og svar på hvert punkt med en fil eller en forklaring. Svar helst på alt samlet. Trenger dere lengre tid, må dere si fra før fristen går ut.
  silence: Får vi ikke svar innen fristen, kan saken bli avsluttet uten at vi har tatt stilling til den. Da må dere sende inn saken på nytt.
  code:
    missing_document: Dokument som mangler
    replace_document: Dokument som må erstattes
    correct_field: Opplysning som må rettes
    clarify: Noe som må forklares
    fee: Gebyr
    other: Annet
interim:
  filename: "Foreløpig svar"
  title: "Foreløpig svar"
  why: Vi mottok saken {received}. Den er ennå ikke ferdig behandlet (forvaltningsloven §[interim_answer]).
  appeal: Vi mottok klagen {received}. Den er ennå ikke ferdig behandlet (forvaltningsloven §[interim_answer]).
  expected: "Dere får svar senest {day}."
  open: "Vi behandler saken så snart vi kan, og gir beskjed når den er avgjort."
  nothing: "Dere trenger ikke gjøre noe nå. Trenger vi mer fra dere, tar vi kontakt."
decision:
  filename: Vedtak
  title:
    approved: "Vedtak: saken er godkjent"
    approved_with_conditions: "Vedtak: saken er godkjent med vilkår"
    refused: "Vedtak: avslag"
    dismissed: "Vedtak: saken er avvist"
  outcome:
    approved: Vi har behandlet saken og godkjenner den.
    approved_with_conditions: Vi har behandlet saken og godkjenner den på vilkårene nedenfor.
    refused: Vi har behandlet saken og avslår den.
    dismissed: Vi avviser saken. Det betyr at vi ikke har tatt stilling til innholdet i den.
  corrected_title: "{title} (rettet)"
  corrected: "Dette brevet erstatter vedtaksbrevet av {day}. Rettet: {what}"
  client: "Vedtaket gjelder {client}. {firm} følger opp saken på vegne av {client}."
  legal_basis_heading: Hjemmel
  reasons_heading: Begrunnelse
  conditions_heading: Vilkår
  conditions_note: Vilkårene er en del av vedtaket. Blir de ikke fulgt, gjelder ikke godkjenningen.
  appeal_heading: Dere kan klage på vedtaket
  appeal_limit: Klagefristen er {weeks} uker fra den dagen dere mottar dette brevet (forvaltningsloven §[appeal_period]).
  appeal_until: "Fristen regnet fra datoen på brevet: {deadline}."
  appeal_stands: "Klagefristen er den samme som i det første brevet: {deadline}."
  appeal_how: Klagen skal være skriftlig og sendes til oss i Entreprenørportalen, i posten eller på e-post. Skriv hvilket vedtak dere klager på, hva dere ønsker endret, og hvorfor (forvaltningsloven §[appeal_form]).
  appeal_sent: Det er nok at klagen er postlagt innen fristen (forvaltningsloven §[timely_appeal]). Klager dere elektronisk, må dere kontrollere at dere får bekreftet at vi har mottatt klagen.
  appeal_who: Endrer ikke vi vedtaket, sender vi klagen videre til klageinstansen, som avgjør den.
  appeal_to: "Endrer ikke vi vedtaket, sender vi klagen videre til klageinstansen, som avgjør den. Klageinstans: {body}."
  appeal_rights: Dere har rett til å se dokumentene i saken (forvaltningsloven §[party_access]), og kan be om at vedtaket ikke blir gjennomført før klagen er avgjort (§[deferral]). Vi veileder dere gjerne.
  work_heading: Dette er godkjent
  next_heading: Hva skjer nå?
  meaning:
    statement: Dette er en uttalelse. Den gir ikke rett til å starte arbeid.
    registration: Godkjenningen gjelder det som alt finnes. Dere skal ikke melde oppstart eller ferdig arbeid.
  drawings_heading: Tegninger
  replaces: Dette vedtaket kommer i stedet for vedtaket av {day}, som ikke gjelder lenger.
  held: Arbeidet er stanset på grunn av sak {cases}. Vent med oppstart og bestillinger til dere får beskjed.
  valid_until: Tillatelsen gjelder til og med {day}. Trenger dere den lenger, må dere søke på nytt.
  documentation_now: 'Dere skal levere:'
  start_by: Arbeidet må starte senest {day}. Ellers faller godkjenningen bort.
  documentation: "Når arbeidet er ferdig, skal dere levere:"
  document_conditions: "Dokumentasjon på at vilkår {numbers} er fulgt"
  duty: "{duty}. Fristen er {day}."
  recurring_duty: "{duty}. Fristen er {day}, og deretter hver {months}. måned."
  document_optional: "Hvis det er aktuelt: {items}"
  fee: Gebyret for saken er {amount} kr, medregnet eventuell mva. Det kreves bare én gang i saken.
appeal:
  filename: Oversendelse av klage
  title: Oversendelse av klage til avgjørelse
  recipient: Klageinstansen
  view_heading: Vår vurdering
  text_heading: Klagen
  received: "{firm} klaget {day}."
  enclosed: "Vedtaket av {day} og de andre dokumentene i saken følger med."
acceptance:
  filename: Svar på melding
  title: Meldingen er tatt til etterretning
  outcome: Vi har tatt meldingen til etterretning.
  work_heading: Dette er meldt
  after_work: Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig, så kan vi avslutte saken.
  automatic_heading: Meldingen ble behandlet automatisk
  automatic: "Svarene i meldingen oppfyller regelen «{rule}», utgave {version}. Ingen saksbehandler har vurdert meldingen."
  review: Er noe feil, eller vil dere at en saksbehandler skal se på meldingen, skriver dere til oss på saken i Entreprenørportalen.
  remark_heading: Merknad
  next_heading: Hva skjer nå?
  next: Trenger dere oss på det offentlige nettet, må det være avtalt før dere starter. Saken i Entreprenørportalen viser hva dere skal levere når arbeidet er ferdig.
  done: "Dere har meldt at arbeidet var ferdig {day}. Meldingen og eventuelle vedlegg gjelder som dokumentasjon, og saken er avsluttet."
  duty: "Dette gjenstår: {duty}. Fristen er {day}."
statement:
  work_heading: Dette gjelder uttalelsen
  filename: Forhåndsuttalelse
  title: Forhåndsuttalelse
  intro: Dere har bedt om en forhåndsuttalelse. Her er svaret vårt.
  text_heading: Uttalelse
  conditions_heading: Forutsetninger
  conditions_note: Uttalelsen gjelder bare når disse forutsetningene holder.
  nature: Uttalelsen er veiledende. Den er ikke et vedtak, kan ikke påklages og erstatter ikke søknad eller rørleggermelding.
closing:
  filename: "Avslutning"
  title: "Saken er avsluttet uten svar"
  outcome: "Vi har avsluttet saken fordi mangelbrevet ikke ble fulgt opp."
  asked: "Vi ba om opplysninger {asked}, med svarfrist {due}. Vi har minnet om fristen og varslet om at saken kunne bli avsluttet, men har ikke fått svar på alt."
  reason_heading: "Begrunnelse"
  next_heading: "Dette kan dere gjøre"
  next: "Skal arbeidet behandles, må dere sende inn en ny søknad i Entreprenørportalen. På sakens side kan dere lage en ny søknad basert på denne: svarene følger med, vedleggene må lastes opp på nytt."
  nature: "Vi har ikke tatt stilling til innholdet i saken."
completion:
  filename: Ferdigbrev
  title: Arbeidet er meldt ferdig, og saken er avsluttet
  closed: "Vi avsluttet saken {day}."
  reported: "{firm} har meldt arbeidet ferdig. Registrert ferdigdato er {day}."
  automatic: Meldingen ble behandlet automatisk. Ingen saksbehandler har vurdert den.
  items_heading: Dokumentasjon og vilkår
  item: Del
  result: Vår kontroll
  review:
    approved: Godkjent
    waived: Ikke krevd
    received: Mottatt, ikke kontrollert
  inspection_failed: Vår siste befaring av grøften var ikke i orden, og vi har ikke sett på grøften på nytt.
  duties_heading: Dette gjenstår
  duty: "{duty}. Fristen er {day}."
  nature: Brevet bekrefter bare det som står her. Foretaket har ansvaret for at arbeidet er riktig utført. Brevet er ikke en ferdigattest etter plan- og bygningsloven.
  work_heading: Arbeidet, slik det er beskrevet i skjemaet
  duties_of: "{firm} har ansvaret for å følge opp dette."
  built_heading: Slik ble det bygd
  survey_differs: "Innmålingen avviker fra søknaden. Vi har avsluttet saken med disse avvikene:"
  remark: "{firm} opplyser om arbeidet:"
  changed_by: "Godkjent i tillegg, og går foran skjemaet: {name}"
  not_granted: "Ikke innvilget: {name}."
  applied_heading: Dette sto i søknaden
  deviation:
    column: "Avvik"
    dimension: "Dimensjon"
    material: "Materiale"
    route: "Trasé"
    connection: "Tilknytningspunkt"
    water: "vann"
    foul: "spillvann"
    storm: "overvann"
    combined: "felles avløp"
    copper: "kobber"
    ductile_iron: "duktilt støpejern"
    grey_iron: "grått støpejern"
    concrete: "betong"
    steel: "stål"
    other: "annet materiale"
    surveyed: "Bygd med {values}."
    permitted: "Søknaden oppga {values}."
    distance: "Inntil {metres} m fra det søknaden oppga."
    unspecified: "Avviker fra søknaden."
firm_decision:
  filename: "Vedtak om foretaket"
  next: "Hva nå?"
  questions: "Lurer dere på noe, ta kontakt med oss. Kontaktpunktene står nederst på alle sider i portalen."
  appeal: Dere kan klage skriftlig til oss innen tre uker fra dere mottar dette brevet (forvaltningsloven §[appeal_period]). Skriv hva dere ønsker endret, og hvorfor. Endrer vi ikke vedtaket, sender vi klagen til klageinstansen. Dere har rett til å se dokumentene i saken (§[party_access]), og kan be om at vedtaket ikke blir gjennomført før klagen er avgjort (§[deferral]).
  title:
    approved: "Foretaket er godkjent"
    rejected: "Foretaket er ikke godkjent"
    suspended: "Foretaket er sperret for innsending"
    lifted: "Sperringen er opphevet"
  outcome:
    approved: "{firm} er godkjent og kan sende inn saker."
    rejected: "{firm} er ikke godkjent."
    suspended: "{firm} kan ikke sende inn saker nå."
    lifted: "{firm} kan sende inn saker igjen."
  words:
    approved: "Merknad"
    rejected: "Begrunnelse"
    suspended: "Begrunnelse"
    lifted: "Merknad"
  then:
    approved: "Logg inn i portalen, velg sakstype og send inn. Foretakets administrator kan invitere kolleger og dokumentere kompetanse."
    rejected: "Dere kan registrere foretaket på nytt når det vi peker på, er i orden. Ingenting av det dere har skrevet i utkast, er sendt inn."
    suspended: "Dere kan fortsatt logge inn, følge sakene deres og skrive utkast. Saker vi har mottatt, behandler vi som før."
    lifted: "Utkast dere har liggende, kan dere sende inn nå."
contents:
  redacted_page: Sladdet side, vist som bilde
  title: "Dokumenter i sak {number}"
  number: "Nr."
  name: "Dokument"
  date: "Dato"
  page: "Side"
  shielded: "SKJERMET: {basis}"
  untitled: "Skjermet dokument"
  omitted: "utelatt"
  replaced: Erstattet av en nyere versjon
  apart: "egen fil"
advance_notice:
  filename: Forhåndsvarsel
  title: Forhåndsvarsel om pålegg
  intro: "Vi vurderer å gi pålegg om utbedring på eiendommen. Saken gjelder:"
  due: "Frist for å uttale seg: {day}"
  how: Skriv til oss hvis dere har merknader. Blir feilen rettet nå, ber dere rørleggeren melde det til oss med saksnummer {number}.
  nature: Dette er et varsel etter forvaltningsloven §[advance_notice], ikke et vedtak.
repair_order:
  filename: Pålegg
  title: "Vedtak: pålegg om utbedring"
  due: Arbeidet må være ferdig senest {day}.
  how: Gi saksnummer {number} til rørleggeren. Vi avslutter saken når vi har godtatt rørleggerens melding om at arbeidet er gjort.

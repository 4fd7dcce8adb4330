common:
  number: Saksnummer
  date: Dato
  type: Sakstype
  client: Gjeld for
  place: Eigedom
  title: Prosjekt
  reference: "Dykkar ref."
  firms_reference: "Føretakets ref."
  handled_by: Saksbehandlar
  copy: Kopi
  orgnr: "Org.nr. {orgnr}"
  attention: "v/ {name}"
  page: Side
  of: av
  greeting: Med vennleg helsing
  unsigned: Brevet er elektronisk godkjent og har difor inga underskrift.
  questions: Spørsmål om saka
  not_sent: Førehandsvising, ikkje sendt
  quote: "Oppgje saksnummer {number}."
receipt:
  filename: Kvittering
  title: Kvittering på motteken sak
  received: "Vi fekk saka {received}. Ho er registrert med saksnummer {number}."
  expected: "Vi reknar med å svare innan {day}. Manglar det noko, får de melding, og tida vi ventar på svar, kjem i tillegg."
  wait: Kvitteringa er ikkje eit løyve. Vent til de har fått svar på saka.
  may_start: De kan starte arbeidet utan å vente på svar. Arbeid på det offentlege nettet kan først bestillast når vi har svart.
  work_done: Saka gjeld arbeid som alt er gjort. Kvitteringa er ikkje ei godkjenning av arbeidet.
  not_permission: Kvitteringa er ikkje eit løyve. Arbeidet kan ikkje starte før de har fått svar på saka.
  next_heading: Kva skjer no?
  next: Saka går til ein saksbehandlar. De får melding når noko skjer, og kan når som helst følgje saka og ettersende dokument i Entreprenørportalen.
  next_zone: "Saka går til {zone}, som har ansvar for området. De får melding når noko skjer, og kan når som helst følgje saka og ettersende dokument i Entreprenørportalen."
  summary_heading: Dette sende de inn
  field: Opplysning
  value: Svar
deficiency:
  filename: Mangelbrev
  title: Vi treng meir for å behandle saka
  intro.one: "Vi har gått gjennom saka. Før vi kan behandle ho vidare, må vi ha svar på punktet nedanfor."
  intro.other: "Vi har gått gjennom saka. Før vi kan behandle ho vidare, må vi ha svar på punkta nedanfor."
  due: "Svarfrist: {deadline}"
  minor: Saksbehandlingstida står stille medan vi ventar, og går vidare når vi har fått svar.
  major: Manglane er så vesentlege at saksbehandlingstida først tek til når vi har fått alt.
  items_heading: Dette manglar
  number: Nr.
  what: Kva vi treng
  about: "Gjeld: {what}"
  file: "{name} (dokument {number} i saka)"
  marked: "Staden er merkt på side {page} av dokumentet. Opne punktet i Entreprenørportalen for å sjå han."
  enclosures_heading: Vedlegg
  added_files: Vi har lagt nye vedlegg til mangelbrevet. Dette brevet viser alt vi framleis ventar på.
  added_items: "Vi har utvida mangelbrevet med punkt {numbers}. Dette brevet viser alt vi framleis ventar på."
  how_heading: Slik svarar de
  how: Opne saka i Entreprenørportalen og svar på kvart punkt med ei fil eller ei forklaring. Svar helst på alt samla. Treng de lengre tid, må de seie frå før fristen går ut.
  silence: Får vi ikkje svar innan fristen, kan saka bli avslutta utan at vi har teke stilling til ho. Då må de sende inn saka på nytt.
  code:
    missing_document: Dokument som manglar
    replace_document: Dokument som må bytast ut
    correct_field: Opplysning som må rettast
    clarify: Noko som må forklarast
    fee: Gebyr
    other: Anna
interim:
  filename: "Førebels svar"
  title: "Førebels svar"
  why: Vi fekk saka {received}. Ho er enno ikkje ferdig handsama (forvaltningslova §[interim_answer]).
  appeal: Vi fekk klaga {received}. Ho er enno ikkje ferdig handsama (forvaltningslova §[interim_answer]).
  expected: "De får svar seinast {day}."
  open: "Vi handsamar saka så snart vi kan, og gjev beskjed når ho er avgjord."
  nothing: "De treng ikkje gjere noko no. Treng vi meir frå dykk, tek vi kontakt."
decision:
  filename: Vedtak
  title:
    approved: "Vedtak: saka er godkjend"
    approved_with_conditions: "Vedtak: saka er godkjend med vilkår"
    refused: "Vedtak: avslag"
    dismissed: "Vedtak: saka er avvist"
  outcome:
    approved: Vi har behandla saka og godkjenner ho.
    approved_with_conditions: Vi har behandla saka og godkjenner ho på vilkåra nedanfor.
    refused: Vi har behandla saka og avslår ho.
    dismissed: Vi avviser saka. Det vil seie at vi ikkje har teke stilling til innhaldet i ho.
  corrected_title: "{title} (retta)"
  corrected: "Dette brevet erstattar vedtaksbrevet av {day}. Retta: {what}"
  client: "Vedtaket gjeld {client}. {firm} følgjer opp saka på vegner av {client}."
  legal_basis_heading: Heimel
  reasons_heading: Grunngjeving
  conditions_heading: Vilkår
  conditions_note: Vilkåra er ein del av vedtaket. Blir dei ikkje følgde, gjeld ikkje godkjenninga.
  appeal_heading: De kan klage på vedtaket
  appeal_limit: Klagefristen er {weeks} veker frå den dagen de får dette brevet (forvaltningslova §[appeal_period]).
  appeal_until: "Fristen rekna frå datoen på brevet: {deadline}."
  appeal_stands: "Klagefristen er den same som i det første brevet: {deadline}."
  appeal_how: Klaga skal vere skriftleg og sendast til oss i Entreprenørportalen, i posten eller på e-post. Skriv kva vedtak de klagar på, kva de ønskjer endra, og kvifor (forvaltningslova §[appeal_form]).
  appeal_sent: Det er nok at klaga er postlagd innan fristen (forvaltningslova §[timely_appeal]). Klagar de elektronisk, må de kontrollere at de får stadfesta at vi har fått klaga.
  appeal_who: Endrar ikkje vi vedtaket, sender vi klaga vidare til klageinstansen, som avgjer ho.
  appeal_to: "Endrar ikkje vi vedtaket, sender vi klaga vidare til klageinstansen, som avgjer ho. Klageinstans: {body}."
  appeal_rights: De har rett til å sjå dokumenta i saka (forvaltningslova §[party_access]), og kan be om at vedtaket ikkje blir gjennomført før klaga er avgjord (§[deferral]). Vi rettleier dykk gjerne.
  work_heading: Dette er godkjent
  next_heading: Kva skjer no?
  meaning:
    statement: Dette er ei fråsegn. Ho gir ikkje rett til å starte arbeid.
    registration: Godkjenninga gjeld det som alt finst. De skal ikkje melde oppstart eller ferdig arbeid.
  drawings_heading: Teikningar
  replaces: Dette vedtaket kjem i staden for vedtaket av {day}, som ikkje gjeld lenger.
  held: Arbeidet er stansa på grunn av sak {cases}. Vent med oppstart og bestillingar til de får beskjed.
  valid_until: Løyvet gjeld til og med {day}. Treng de det lenger, må de søkje på nytt.
  documentation_now: 'De skal levere:'
  start_by: Arbeidet må starte seinast {day}. Elles fell godkjenninga bort.
  documentation: "Når arbeidet er ferdig, skal de levere:"
  document_conditions: "Dokumentasjon på at vilkår {numbers} er følgt"
  duty: "{duty}. Fristen er {day}."
  recurring_duty: "{duty}. Fristen er {day}, og deretter kvar {months}. månad."
  document_optional: "Om det er aktuelt: {items}"
  fee: Gebyret for saka er {amount} kr, medrekna eventuell mva. Det blir kravd berre éin gong i saka.
appeal:
  filename: Oversending av klage
  title: Oversending av klage til avgjerd
  recipient: Klageinstansen
  view_heading: Vår vurdering
  text_heading: Klaga
  received: "{firm} klaga {day}."
  enclosed: "Vedtaket av {day} og dei andre dokumenta i saka følgjer med."
acceptance:
  filename: Svar på melding
  title: Meldinga er teken til etterretning
  outcome: Vi har teke meldinga til etterretning.
  work_heading: Dette er meldt
  after_work: Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig, så kan vi avslutte saka.
  automatic_heading: Meldinga vart behandla automatisk
  automatic: "Svara i meldinga oppfyller regelen «{rule}», utgåve {version}. Ingen saksbehandlar har vurdert meldinga."
  review: Er noko feil, eller vil de at ein saksbehandlar skal sjå på meldinga, skriv de til oss på saka i Entreprenørportalen.
  remark_heading: Merknad
  next_heading: Kva skjer no?
  next: Treng de oss på det offentlege nettet, må det vere avtalt før de startar. Saka i Entreprenørportalen viser kva de skal levere når arbeidet er ferdig.
  done: "De har meldt at arbeidet var ferdig {day}. Meldinga og eventuelle vedlegg gjeld som dokumentasjon, og saka er avslutta."
  duty: "Dette står att: {duty}. Fristen er {day}."
statement:
  work_heading: Dette gjeld fråsegna
  filename: Førehandsfråsegn
  title: Førehandsfråsegn
  intro: De har bede om ei førehandsfråsegn. Her er svaret vårt.
  text_heading: Fråsegn
  conditions_heading: Føresetnader
  conditions_note: Fråsegna gjeld berre når desse føresetnadene held.
  nature: Fråsegna er rettleiande. Ho er ikkje eit vedtak, kan ikkje påklagast og erstattar ikkje søknad eller røyrleggjarmelding.
closing:
  filename: "Avslutning"
  title: "Saka er avslutta utan svar"
  outcome: "Vi har avslutta saka fordi mangelbrevet ikkje vart følgt opp."
  asked: "Vi bad om opplysningar {asked}, med svarfrist {due}. Vi har minna om fristen og varsla om at saka kunne bli avslutta, men har ikkje fått svar på alt."
  reason_heading: "Grunngjeving"
  next_heading: "Dette kan de gjere"
  next: "Skal arbeidet handsamast, må de sende inn ein ny søknad i Entreprenørportalen. På sida til saka kan de lage ein ny søknad basert på denne: svara følgjer med, vedlegga må lastast opp på nytt."
  nature: "Vi har ikkje teke stilling til innhaldet i saka."
completion:
  filename: Ferdigbrev
  title: Arbeidet er meldt ferdig, og saka er avslutta
  closed: "Vi avslutta saka {day}."
  reported: "{firm} har meldt arbeidet ferdig. Registrert ferdigdato er {day}."
  automatic: Meldinga vart behandla automatisk. Ingen saksbehandlar har vurdert henne.
  items_heading: Dokumentasjon og vilkår
  item: Del
  result: Kontrollen vår
  review:
    approved: Godkjend
    waived: Ikkje kravd
    received: Motteken, ikkje kontrollert
  inspection_failed: Den siste synfaringa vår av grøfta var ikkje i orden, og vi har ikkje sett på grøfta på nytt.
  duties_heading: Dette står att
  duty: "{duty}. Fristen er {day}."
  nature: Brevet stadfestar berre det som står her. Føretaket har ansvaret for at arbeidet er rett utført. Brevet er ikkje ein ferdigattest etter plan- og bygningslova.
  work_heading: Arbeidet, slik det er skildra i skjemaet
  duties_of: "{firm} har ansvaret for å følgje opp dette."
  built_heading: Slik vart det bygd
  survey_differs: "Innmålinga avvik frå søknaden. Vi har avslutta saka med desse avvika:"
  remark: "{firm} opplyser om arbeidet:"
  changed_by: "Godkjent i tillegg, og går føre skjemaet: {name}"
  not_granted: "Ikkje innvilga: {name}."
  applied_heading: Dette stod i søknaden
  deviation:
    column: "Avvik"
    dimension: "Dimensjon"
    material: "Materiale"
    route: "Trasé"
    connection: "Tilknytingspunkt"
    water: "vatn"
    foul: "spillvatn"
    storm: "overvatn"
    combined: "felles avløp"
    copper: "kopar"
    ductile_iron: "duktilt støypejern"
    grey_iron: "grått støypejern"
    concrete: "betong"
    steel: "stål"
    other: "anna materiale"
    surveyed: "Bygd med {values}."
    permitted: "Søknaden oppgav {values}."
    distance: "Inntil {metres} m frå det søknaden oppgav."
    unspecified: "Avvik frå søknaden."
firm_decision:
  filename: "Vedtak om føretaket"
  next: "Kva no?"
  questions: "Lurer de på noko, ta kontakt med oss. Kontaktpunkta står nedst på alle sider i portalen."
  appeal: De kan klage skriftleg til oss innan tre veker frå de får dette brevet (forvaltningslova §[appeal_period]). Skriv kva de ønskjer endra, og kvifor. Endrar vi ikkje vedtaket, sender vi klaga til klageinstansen. De har rett til å sjå dokumenta i saka (§[party_access]), og kan be om at vedtaket ikkje blir gjennomført før klaga er avgjord (§[deferral]).
  title:
    approved: "Føretaket er godkjent"
    rejected: "Føretaket er ikkje godkjent"
    suspended: "Føretaket er sperra for innsending"
    lifted: "Sperringa er oppheva"
  outcome:
    approved: "{firm} er godkjent og kan sende inn saker."
    rejected: "{firm} er ikkje godkjent."
    suspended: "{firm} kan ikkje sende inn saker no."
    lifted: "{firm} kan sende inn saker igjen."
  words:
    approved: "Merknad"
    rejected: "Grunngiving"
    suspended: "Grunngiving"
    lifted: "Merknad"
  then:
    approved: "Logg inn i portalen, vel sakstype og send inn. Administratoren i føretaket kan invitere kollegaer og dokumentere kompetanse."
    rejected: "De kan registrere føretaket på nytt når det vi peikar på, er i orden. Ingenting av det de har skrive i utkast, er sendt inn."
    suspended: "De kan framleis logge inn, følgje sakene dykkar og skrive utkast. Saker vi har teke imot, behandlar vi som før."
    lifted: "Utkast de har liggjande, kan de sende inn no."
contents:
  redacted_page: Sladda side, vist som bilete
  title: "Dokument i sak {number}"
  number: "Nr."
  name: "Dokument"
  date: "Dato"
  page: "Side"
  shielded: "SKJERMA: {basis}"
  untitled: "Skjerma dokument"
  omitted: "utelate"
  replaced: Erstatta av ein nyare versjon
  apart: "eiga fil"
advance_notice:
  filename: Førehandsvarsel
  title: Førehandsvarsel om pålegg
  intro: "Vi vurderer å gi pålegg om utbetring på eigedomen. Saka gjeld:"
  due: "Frist for å uttale seg: {day}"
  how: Skriv til oss om de har merknader. Blir feilen retta no, ber de røyrleggjaren melde det til oss med saksnummer {number}.
  nature: Dette er eit varsel etter forvaltningslova §[advance_notice], ikkje eit vedtak.
repair_order:
  filename: Pålegg
  title: "Vedtak: pålegg om utbetring"
  due: Arbeidet må vere ferdig seinast {day}.
  how: Gi saksnummer {number} til røyrleggjaren. Vi avsluttar saka når vi har godteke meldinga frå røyrleggjaren om at arbeidet er gjort.

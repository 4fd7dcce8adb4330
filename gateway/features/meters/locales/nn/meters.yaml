meters:
  title: Vassmålarar
  lead: Importer målarane, og hent byta til fakturering.
  in_register: "Målarar i bruk i registeret: {number}."
  import: Importer målarar
  how: Éi rad for kvar målar, med nummer og adresse eller gnr. og bnr. Målarar som ikkje står i fila, blir ståande.
  as_of: Dato for uttrekket
  as_of_help: Tomt felt tyder i dag. Ei eldre fil overstyrer ikkje ei nyare.
  unexported: "Nye linjer til fakturering: {number}"
  once: Kvart byte kjem i éi fil. Fila kan lastast ned på nytt.
  export: Lag fil
  file: Fil
  lines: Linjer
  no_files: Ingen filer er laga enno.
  suggested: Henta frå målarregisteret. Sjekk at det stemmer med målaren.
  several: Målarar på adressa. Vel den du byter.
  download: Last ned registeret
  query: Målarnummer, adresse eller gnr./bnr.
  search: Søk
  no_hits: Ingen målarar passar til søket.
  meter: Målar {number}
  place: Stad
  state: Status
  in_use: I bruk
  removed: Nedteken {day}
  conflict: Motstridande opplysningar
  conflict_help: "Rett der feilen er: i saka, eller i fakturasystemet før neste import. Du kan òg lagre rett stad og nedtak under «Rett målaren». Då går målaren av lista."
  history: Historikk
  recorded: Registrert
  source: Sak eller handling
  withdraw: Slett opplysninga
  withdraw_for_good: Ja, slett for godt
  correct: Rett målaren
  correct_help: Rettinga gjeld til fakturasystemet sender ei endra rad. Rett difor der òg.
  cadastral_number: Matrikkelnummer
  seen_on: Avlesen eller sett i bruk
  save_correction: Lagre rettinga
  first_only: Lista viser berre dei første {number} radene. Rett dei, og prøv igjen.
  removals: "Målarar som blir merkte som nedtekne: {number}"
  waiting: Til kontroll
  problem: Kva som må sjekkast
  subject: Sak eller målar
  missing: Manglar
  not_exported: Er ikkje med i noka fil
  repeats: Same målar som i {number}
  repeat_released: Jobben gjentok ein annan, som sidan vart angra eller retta. Lagre om denne skal fakturerast.
  doubted: Føretaket har stadfesta eit nummer eller ei avlesing som ser feil ut. Kontroller opplysningane, og lagre.
  two_readings: Har ei linje, men ein annan stand vart oppgitt ved retur
  line_remains_valid: Jobben har alt ei linje til fakturering. Ho står til du lagrar ein annan stand.
  for_programs: For program
  number_missing: Nummeret på den nye målaren manglar
  number_missing_help: Send det når målaren er montert. Vi treng det for å fakturere kunden rett.
  confirm_reading: Stadfest siste avlesing
  confirm_reading_help: Meldinga kan vere send før arbeidet. Skriv kva den gamle målaren viste då han vart teken ned, så kunden blir fakturert rett.
  early_reading: Avlesinga kan vere frå før arbeidet, og er ikkje stadfesta. Kontroller henne, og lagre.
  other_reading: Då målaren vart levert tilbake, vart {value} oppgitt som siste avlesing. Det er ikkje det same som står på saka. Lagre den rette.
  send_reading: Send avlesinga
  send_number: Send nummeret
  line_missing: Faktureringa manglar denne jobben
  line_missing_help: Fyll ut det som manglar, så kjem jobben med i neste fil og i målarregisteret.
  correct_work: Rett målarnummer eller stand
  correct_work_help: Har jobben fått ei linje til fakturering, blir ho angra og erstatta. Har saka eit ferdigbrev, blir det skrive på nytt.
  save_work: Lagre
  dismiss: Skal ikkje til fakturering
  disagreement:
    place: Ei sak eller retting har målaren på ein annan stad enn registeret.
    in_use: Målaren er meld nedteken, men fakturasystemet har han i bruk.
    removed: Målaren er meld i bruk, men fakturasystemet har han som nedteken.
    reading: Saka og fakturasystemet har ulik sluttstand.
    unknown: Fakturasystemet har ikkje denne målaren på staden. Han kan vere teken ned, eller eit nummer kan vere feil.
  fact:
    imported: Importert
    corrected: Retta
    fitted: Meld montert
    removed: Meld nedteken
  work:
    old_meter_number: Nummer på gammal målar
    old_meter_reading: Siste avlesing (m³)
    new_meter_number: Nummer på ny målar
    new_meter_reading: Avlesing ved montering (m³)
    done_on: Dato for arbeidet
  line:
    swap: Byte
    fitting: Ny målar
    removal: Nedtaking
    fee_stop: Gebyrstopp
    reversal: TILBAKEFØR tidlegare linje
  billing:
    kind: Linje
    case_number: Saksnummer
    done_on: Utført
    kommunenr: Kommunenr.
    gnr: Gnr.
    bnr: Bnr.
    fnr: Festenr.
    snr: Seksjonsnr.
    address: Adresse
    old_number: Gammal målar
    old_reading: Siste avlesing
    new_number: Ny målar
    new_reading: Stand ved montering
    size: Storleik
    use: Målaren er for
    stops_fees: Stopp gebyra
    swap_id: Id for linja
    reverses: Angrar linja
  outcome:
    new: Ny
    changed: Endra
    unchanged: Uendra
    earlier: Tidlegare rad for same målar
    ignored: Ikkje brukt
    refused: Avvist
  column:
    number: Målarnummer
    address: Adresse
    house: Husnummer
    letter: Husbokstav
    flat: Bustadnummer
    fnr: Festenummer
    snr: Seksjonsnummer
    kommunenr: Kommunenummer
    gnr: Gnr. eller matrikkelnummer
    bnr: Bruksnummer
    reading: Målarstand
    read_on: Avlesen dato
    removed_on: Nedteken dato
    unit: Måleeining
    status: Status
field:
  meter_unknown: Målar {value} står ikkje på denne adressa i registeret. Sjekk nummeret.
  reading_too_low: "{value} er lågare enn førre avlesing. Sjekk talet."
  reading_too_high: "{value} er uvanleg høgt for denne målaren. Oppgi kubikkmeter, utan dei raude siffera."
  reading_not_new: "{value} er mykje for ein ny målar. Sjekk at det ikkje er standen på den gamle."
  done_before_reading: Den gamle målaren er lesen av etter denne dagen. Sjekk datoen og årstalet.
  meter_on_first_property: Saka har fleire eigedomar, men målaren blir ført og fakturert på den første, {value}. Sjekk at målaren står der.
  reading_unchecked: De har prøvd fleire tal for denne målaren, så vi sjekkar {value} etter innsending. Les av ein gong til.
  meter_in_use: Målar {value} er alt i bruk ifølgje registeret. Sjekk nummeret.
  meter_number_unclear: «{value}» ser ikkje ut som eitt målarnummer. Oppgi eitt nummer, og meld kvar målar for seg.
  meter_unit_unknown: «{value}» er ikkje kubikkmeter. Rekn om standen, eller vel bort kolonnen om han ikkje gjeld standen.
  meter_reading_zero: Registeret har ein annan stand, så 0 blir rekna som ikkje avlesen.
  meter_exists: Registeret har alt ein målar på denne adressa. Om {value} erstattar han, meld det som eit byte.
  meter_reading_negative: Standen kan ikkje vere negativ.
  meter_house_missing: Adressa har ikkje eit eintydig husnummer. Rett henne, eller oppgi gnr. og bnr.
  meter_columns_differ: Stemmer ikkje med adressa eller matrikkelnummeret i same rad.
  meter_municipality: Kommune {number} er ikkje i sonene dykkar. Etter ei samanslåing kan òg gardsnummeret vere nytt.
  meter_date_ahead: Datoen er fram i tid.
  meter_status_unknown: "«{value}» seier ikkje om målaren er i bruk. Skriv «Aktiv» eller «Nedtatt»."
  meter_numbers_several: Cella har fleire nummer. Gi kvar målar si rad.
  meter_plot_invalid: «{value}» er ikkje eit matrikkelnummer som 164/123. Reknearket kan ha gjort det om til ein dato.
  meter_job_repeated: Same gamle eller nye målar er alt send til fakturering frå {value}. Rett nummeret om dette er ein annan jobb. Lagre uendra berre om han skal ha ei linje til.
  meter_date_early: Datoen er lenge før saka kom inn. Sjekk årstalet.
  meter_removed_before_read: Målaren er avlesen over eit år etter at han vart teken ned.
  meter_twice: Same målar står på ulike stader, på linje {lines}.
  meter_was_removed: Ei sak, ei retting eller ei nyare fil seier at målaren vart teken ned {day}.
  meter_used_later: Ei sak, ei retting eller ei nyare fil seier at målaren er i bruk.
  meter_moved_later: Ei retting eller ei nyare opplysning har målaren på {place}.
  meter_read_later: Registeret har ei retta eller nyare avlesing, eller sluttstanden frå ei sak.
  meter_number_rounded: Reknearket har runda av nummeret. Formater kolonnen som tekst, og hent han ut på nytt.
  meter_number_invalid: Skriv eit målarnummer med siffer, høgst 40 teikn.
  meter_place_missing: Skriv ei adresse, eller både gnr. og bnr. som tal.
  meter_date_invalid: "Skriv datoen slik: 31.12.2025."
timeline:
  report_meter_work: Målarnummer eller stand er lagt til eller retta
  confirm_meter_work: Målaropplysningane er kontrollerte
  dismiss_meter_job: Målarjobben skal ikkje til fakturering
refusal:
  TooManyMeterLookups: Føretaket har slått opp for mange målarar det siste døgnet. Les nummeret av målaren.
  MeterNotFound: Registeret har ikkje denne målaren eller opplysninga.
api_keys:
  scope:
    meters_manage: Importere, lese og rette målarar, og hente målarbyte
modules:
  name:
    meters: Målarregister
  about:
    meters: Målarar inn frå fil, og målarbyte ut til fakturering.

meters:
  title: Vannmålere
  lead: Importer målerne, og hent byttene til fakturering.
  in_register: "Målere i bruk i registeret: {number}."
  import: Importer målere
  how: Én rad for hver måler, med nummer og adresse eller gnr. og bnr. Målere som ikke står i filen, blir stående.
  as_of: Dato for uttrekket
  as_of_help: Tomt felt betyr i dag. En eldre fil overstyrer ikke en nyere.
  unexported: "Nye linjer til fakturering: {number}"
  once: Hvert bytte kommer i én fil. Filen kan lastes ned på nytt.
  export: Lag fil
  file: Fil
  lines: Linjer
  no_files: Ingen filer er laget ennå.
  suggested: Hentet fra målerregisteret. Sjekk at det stemmer med måleren.
  several: Målere på adressen. Velg den du bytter.
  download: Last ned registeret
  query: Målernummer, adresse eller gnr./bnr.
  search: Søk
  no_hits: Ingen målere passer til søket.
  meter: Måler {number}
  place: Sted
  state: Status
  in_use: I bruk
  removed: Nedtatt {day}
  conflict: Motstridende opplysninger
  conflict_help: "Rett der feilen er: i saken, eller i fakturasystemet før neste import. Du kan også lagre riktig sted og nedtak under «Rett måleren». Da går måleren av listen."
  history: Historikk
  recorded: Registrert
  source: Sak eller handling
  withdraw: Slett opplysningen
  withdraw_for_good: Ja, slett for godt
  correct: Rett måleren
  correct_help: Rettelsen gjelder til fakturasystemet sender en endret rad. Rett derfor også der.
  cadastral_number: Matrikkelnummer
  seen_on: Avlest eller sett i bruk
  save_correction: Lagre rettelsen
  first_only: Listen viser bare de første {number} radene. Rett dem, og prøv igjen.
  removals: "Målere som merkes som nedtatt: {number}"
  waiting: Til kontroll
  problem: Hva som må sjekkes
  subject: Sak eller måler
  missing: Mangler
  not_exported: Er ikke med i noen fil
  repeats: Samme måler som i {number}
  repeat_released: Jobben gjentok en annen, som siden ble angret eller rettet. Lagre hvis denne skal faktureres.
  doubted: Foretaket har bekreftet et nummer eller en avlesning som ser feil ut. Kontroller opplysningene, og lagre.
  two_readings: Har en linje, men en annen stand ble oppgitt ved retur
  line_remains_valid: Jobben har alt en linje til fakturering. Den står til du lagrer en annen stand.
  for_programs: For programmer
  number_missing: Nummeret på den nye måleren mangler
  number_missing_help: Send det når måleren er montert. Vi trenger det for å fakturere kunden riktig.
  confirm_reading: Bekreft siste avlesning
  confirm_reading_help: Meldingen kan være sendt før arbeidet. Skriv hva den gamle måleren viste da den ble tatt ned, så kunden blir fakturert riktig.
  early_reading: Avlesningen kan være fra før arbeidet, og er ikke bekreftet. Kontroller den, og lagre.
  other_reading: Da måleren ble levert tilbake, ble {value} oppgitt som siste avlesning. Det er ikke det samme som står på saken. Lagre den riktige.
  send_reading: Send avlesningen
  send_number: Send nummeret
  line_missing: Faktureringen mangler denne jobben
  line_missing_help: Fyll ut det som mangler, så kommer jobben med i neste fil og i målerregisteret.
  correct_work: Rett målernummer eller stand
  correct_work_help: Har jobben fått en linje til fakturering, blir den angret og erstattet. Har saken et ferdigbrev, blir det skrevet på nytt.
  save_work: Lagre
  dismiss: Skal ikke til fakturering
  disagreement:
    place: En sak eller rettelse har måleren på et annet sted enn registeret.
    in_use: Måleren er meldt nedtatt, men fakturasystemet har den i bruk.
    removed: Måleren er meldt i bruk, men fakturasystemet har den som nedtatt.
    reading: Saken og fakturasystemet har ulik sluttstand.
    unknown: Fakturasystemet har ikke denne måleren på stedet. Den kan være tatt ned, eller et nummer kan være feil.
  fact:
    imported: Importert
    corrected: Rettet
    fitted: Meldt montert
    removed: Meldt nedtatt
  work:
    old_meter_number: Nummer på gammel måler
    old_meter_reading: Siste avlesning (m³)
    new_meter_number: Nummer på ny måler
    new_meter_reading: Avlesning ved montering (m³)
    done_on: Dato for arbeidet
  line:
    swap: Bytte
    fitting: Ny måler
    removal: Nedtak
    fee_stop: Gebyrstopp
    reversal: TILBAKEFØR tidligere linje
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
    old_number: Gammel måler
    old_reading: Siste avlesning
    new_number: Ny måler
    new_reading: Stand ved montering
    size: Størrelse
    use: Måleren er for
    stops_fees: Stopp gebyrene
    swap_id: Linjens id
    reverses: Angrer linjen
  outcome:
    new: Ny
    changed: Endret
    unchanged: Uendret
    earlier: Tidligere rad for samme måler
    ignored: Ikke brukt
    refused: Avvist
  column:
    number: Målernummer
    address: Adresse
    house: Husnummer
    letter: Husbokstav
    flat: Bolignummer
    fnr: Festenummer
    snr: Seksjonsnummer
    kommunenr: Kommunenummer
    gnr: Gnr. eller matrikkelnummer
    bnr: Bruksnummer
    reading: Målerstand
    read_on: Avlest dato
    removed_on: Nedtatt dato
    unit: Måleenhet
    status: Status
field:
  meter_unknown: Måler {value} står ikke på denne adressen i registeret. Sjekk nummeret.
  reading_too_low: "{value} er lavere enn forrige avlesning. Sjekk tallet."
  reading_too_high: "{value} er uvanlig høyt for denne måleren. Oppgi kubikkmeter, uten de røde sifrene."
  reading_not_new: "{value} er mye for en ny måler. Sjekk at det ikke er standen på den gamle."
  done_before_reading: Den gamle måleren er lest av etter denne dagen. Sjekk datoen og årstallet.
  meter_on_first_property: Saken har flere eiendommer, men måleren føres og faktureres på den første, {value}. Sjekk at måleren står der.
  reading_unchecked: Dere har prøvd flere tall for denne måleren, så vi sjekker {value} etter innsending. Les av en gang til.
  meter_in_use: Måler {value} er allerede i bruk ifølge registeret. Sjekk nummeret.
  meter_number_unclear: «{value}» ser ikke ut som ett målernummer. Oppgi ett nummer, og meld hver måler for seg.
  meter_unit_unknown: «{value}» er ikke kubikkmeter. Regn om standen, eller velg bort kolonnen hvis den ikke gjelder standen.
  meter_reading_zero: Registeret har en annen stand, så 0 regnes som ikke avlest.
  meter_exists: Registeret har allerede en måler på denne adressen. Hvis {value} erstatter den, meld det som et bytte.
  meter_reading_negative: Standen kan ikke være negativ.
  meter_house_missing: Adressen har ikke et entydig husnummer. Rett den, eller oppgi gnr. og bnr.
  meter_columns_differ: Stemmer ikke med adressen eller matrikkelnummeret i samme rad.
  meter_municipality: Kommune {number} er ikke i sonene deres. Etter en sammenslåing kan også gårdsnummeret være nytt.
  meter_date_ahead: Datoen er fram i tid.
  meter_status_unknown: "«{value}» sier ikke om måleren er i bruk. Skriv «Aktiv» eller «Nedtatt»."
  meter_numbers_several: Cellen har flere numre. Gi hver måler sin rad.
  meter_plot_invalid: «{value}» er ikke et matrikkelnummer som 164/123. Regnearket kan ha gjort det om til en dato.
  meter_job_repeated: Samme gamle eller nye måler er alt sendt til fakturering fra {value}. Rett nummeret hvis dette er en annen jobb. Lagre uendret bare hvis den skal ha en linje til.
  meter_date_early: Datoen er lenge før saken kom inn. Sjekk årstallet.
  meter_removed_before_read: Måleren er avlest over et år etter at den ble tatt ned.
  meter_twice: Samme måler står på ulike steder, på linje {lines}.
  meter_was_removed: En sak, en rettelse eller en nyere fil sier at måleren ble tatt ned {day}.
  meter_used_later: En sak, en rettelse eller en nyere fil sier at måleren er i bruk.
  meter_moved_later: En rettelse eller en nyere opplysning har måleren på {place}.
  meter_read_later: Registeret har en rettet eller nyere avlesning, eller sluttstanden fra en sak.
  meter_number_rounded: Regnearket har rundet av nummeret. Formater kolonnen som tekst, og hent den ut på nytt.
  meter_number_invalid: Skriv et målernummer med siffer, høyst 40 tegn.
  meter_place_missing: Skriv en adresse, eller både gnr. og bnr. som tall.
  meter_date_invalid: "Skriv datoen slik: 31.12.2025."
timeline:
  report_meter_work: Målernummer eller stand er lagt til eller rettet
  confirm_meter_work: Måleropplysningene er kontrollert
  dismiss_meter_job: Målerjobben skal ikke til fakturering
refusal:
  TooManyMeterLookups: Foretaket har slått opp for mange målere det siste døgnet. Les nummeret av måleren.
  MeterNotFound: Registeret har ikke denne måleren eller opplysningen.
api_keys:
  scope:
    meters_manage: Importere, lese og rette målere, og hente målerbytter
modules:
  name:
    meters: Målerregister
  about:
    meters: Målere inn fra fil, og målerbytter ut til fakturering.

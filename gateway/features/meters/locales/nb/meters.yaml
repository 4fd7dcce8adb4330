meters:
  title: Vannmålere
  lead: Importer målerne, og hent byttene til fakturering.
  in_register: "Målere i bruk i registeret: {number}."
  import: Importer målere
  how: Én rad for hver måler, med nummer og adresse eller gnr. og bnr. Målere som ikke står i filen, blir stående.
  unexported: "Nye linjer til fakturering: {number}"
  once: Hvert bytte kommer i én fil. Filen kan lastes ned på nytt.
  export: Lag fil
  file: Fil
  lines: Linjer
  no_files: Ingen filer er laget ennå.
  suggested: Hentet fra målerregisteret. Sjekk at det stemmer med måleren.
  outcome:
    new: Ny
    changed: Endret
    unchanged: Uendret
    refused: Avvist
  column:
    number: Målernummer
    address: Adresse
    house: Husnummer
    letter: Husbokstav
    kommunenr: Kommunenummer
    gnr: Gnr. eller matrikkelnummer
    bnr: Bruksnummer
    reading: Målerstand
    read_on: Avlest dato
    removed_on: Nedtatt dato
field:
  meter_unknown: Måler {value} står ikke på denne adressen i registeret. Sjekk nummeret.
  reading_too_low: "{value} er lavere enn forrige avlesning. Sjekk tallet."
  meter_number_rounded: Regnearket har rundet av nummeret. Formater kolonnen som tekst, og hent den ut på nytt.
  meter_number_invalid: Skriv et målernummer med siffer, høyst 40 tegn.
  meter_place_missing: Skriv en adresse, eller både gnr. og bnr. som tall.
  meter_date_invalid: "Skriv datoen slik: 31.12.2025."
refusal:
  TooManyMeterLookups: Foretaket har slått opp for mange målere det siste døgnet. Les nummeret av måleren.
api_keys:
  scope:
    meters_manage: Importere målere og hente målerbytter
modules:
  name:
    meters: Målerregister
  about:
    meters: Målere inn fra fil, og målerbytter ut til fakturering.

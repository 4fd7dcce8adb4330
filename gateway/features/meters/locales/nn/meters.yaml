meters:
  title: Vassmålarar
  lead: Importer målarane, og hent byta til fakturering.
  in_register: "Målarar i bruk i registeret: {number}."
  import: Importer målarar
  how: Éi rad for kvar målar, med nummer og adresse eller gnr. og bnr. Målarar som ikkje står i fila, blir ståande.
  unexported: "Nye linjer til fakturering: {number}"
  once: Kvart byte kjem i éi fil. Fila kan lastast ned på nytt.
  export: Lag fil
  file: Fil
  lines: Linjer
  no_files: Ingen filer er laga enno.
  suggested: Henta frå målarregisteret. Sjekk at det stemmer med målaren.
  outcome:
    new: Ny
    changed: Endra
    unchanged: Uendra
    refused: Avvist
  column:
    number: Målarnummer
    address: Adresse
    house: Husnummer
    letter: Husbokstav
    kommunenr: Kommunenummer
    gnr: Gnr. eller matrikkelnummer
    bnr: Bruksnummer
    reading: Målarstand
    read_on: Avlesen dato
    removed_on: Nedteken dato
field:
  meter_unknown: Målar {value} står ikkje på denne adressa i registeret. Sjekk nummeret.
  reading_too_low: "{value} er lågare enn førre avlesing. Sjekk talet."
  meter_number_rounded: Reknearket har runda av nummeret. Formater kolonnen som tekst, og hent han ut på nytt.
  meter_number_invalid: Skriv eit målarnummer med siffer, høgst 40 teikn.
  meter_place_missing: Skriv ei adresse, eller både gnr. og bnr. som tal.
  meter_date_invalid: "Skriv datoen slik: 31.12.2025."
refusal:
  TooManyMeterLookups: Føretaket har slått opp for mange målarar det siste døgnet. Les nummeret av målaren.
api_keys:
  scope:
    meters_manage: Importere målarar og hente målarbyte
modules:
  name:
    meters: Målarregister
  about:
    meters: Målarar inn frå fil, og målarbyte ut til fakturering.

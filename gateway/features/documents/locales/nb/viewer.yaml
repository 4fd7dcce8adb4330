viewer:
  close: Lukk
  controls: Visning
  previous: Forrige side
  next: Neste side
  page: Side {page} av {pages}
  farther: Mindre
  nearer: Større
  turn: Vend
  download: Last ned
  sheet: "{name}, side {page}. Bla med piltastene."
  picture: 'Bilde av side {page} av {name}. Velg «Les som tekst» for å få den lest opp.'
  not_shown: Denne filen kan ikke vises her. Last den ned.
  blank: Denne siden ser tom ut. Skal den ha innhold, kan du laste ned filen og åpne den i et annet program.
  dwg: DWG kan ikke vises her. PDF og DXF kan.
  measure: Mål
  measure_help: 'Trykk på begge ender av noe du vet lengden av, og skriv den. Etterpå får hver ny strek sin lengde. Med tastaturet: velg tegningen, flytt krysset med piltastene og sett punktet med Enter.'
  known: Lengden av den første streken, i meter
  anew: Begynn på nytt
  mark: Merk en mangel
  mark_help: "Trykk på stedet. Da får mangelbrevet et punkt, og søkeren ser merket når det leser punktet. Med tastaturet: velg tegningen, flytt krysset med piltastene og trykk Enter."
  marked: Merket på denne siden
  as_text: Les som tekst
  as_picture: Vis bildet
  words: 'Teksten på side {page} av {name}'
  no_words: Det er ingen tekst å lese på denne siden. Den er trolig skannet eller tegnet.

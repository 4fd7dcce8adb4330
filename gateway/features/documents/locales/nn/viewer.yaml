viewer:
  close: Lukk
  controls: Vising
  previous: Førre side
  next: Neste side
  page: Side {page} av {pages}
  farther: Mindre
  nearer: Større
  turn: Vend
  download: Last ned
  sheet: "{name}, side {page}. Bla med piltastane."
  picture: 'Bilete av side {page} av {name}. Vel «Les som tekst» for å få ho lesen opp.'
  not_shown: Denne fila kan ikkje visast her. Last ho ned.
  blank: Denne sida ser tom ut. Skal ho ha innhald, kan du laste ned fila og opne ho i eit anna program.
  dwg: DWG kan ikkje visast her. PDF og DXF kan.
  measure: Mål
  measure_help: 'Trykk på begge endane av noko du veit lengda av, og skriv ho. Etterpå får kvar ny strek si lengd. Med tastaturet: vel teikninga, flytt krysset med piltastane og set punktet med Enter.'
  known: Lengda av den første streken, i meter
  anew: Byrj på nytt
  mark: Merk ein mangel
  mark_help: "Trykk på staden. Då får mangelbrevet eit punkt, og søkjaren ser merket når det les punktet. Med tastaturet: vel teikninga, flytt krysset med piltastane og trykk Enter."
  marked: Merkt på denne sida
  as_text: Les som tekst
  as_picture: Vis biletet
  words: 'Teksten på side {page} av {name}'
  no_words: Det er ingen tekst å lese på denne sida. Ho er truleg skanna eller teikna.

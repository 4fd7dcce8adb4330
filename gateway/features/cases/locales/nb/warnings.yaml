refusal:
  WarningsUnconfirmed: Noen svar ser ut til å være feil. Rett dem, eller bekreft at de stemmer.
field:
  meter_fitted: "Måler {value} er allerede meldt montert. Sjekk nummeret."
  meter_removed: "Måler {value} er allerede meldt tatt ned. Sjekk nummeret."
  meter_same: "Gammel og ny måler har samme nummer. Sjekk numrene."
  unusual: Svaret er uvanlig. Sjekk at det er riktig.
  flat_in_house: Adressen har leilighet {value}, men bygget er oppgitt som enebolig. Velg riktig bygningstype.
  planned_date_passed: "Datoen har passert. Sjekk dag og år."
  meter_in_doubt: Opplysningene om måleren må sjekkes. Merknadene på saken viser hvorfor.
  far_away: Koordinatene ligger {value} km unna. Sjekk tallene og UTM-sonen.
  off_property: Traseen ligger {value} m fra eiendommen. Sjekk at den er tegnet på rett sted.
warning:
  heading: Stemmer dette?
  go_on: Rett svaret, eller gå videre hvis det stemmer.
  send: Rett svaret, eller send inn hvis det stemmer.

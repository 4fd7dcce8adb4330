refusal:
  WarningsUnconfirmed: Nokre svar ser ut til å vere feil. Rett dei, eller stadfest at dei stemmer.
field:
  meter_fitted: "Målar {value} er alt meld montert. Sjekk nummeret."
  meter_removed: "Målar {value} er alt meld teken ned. Sjekk nummeret."
  meter_same: "Gammal og ny målar har same nummer. Sjekk numra."
  unusual: Svaret er uvanleg. Sjekk at det er rett.
  flat_in_house: Adressa har leilegheit {value}, men bygget er oppgitt som einebustad. Vel rett bygningstype.
  planned_date_passed: "Datoen har passert. Sjekk dag og år."
  meter_in_doubt: Opplysningane om målaren må sjekkast. Merknadene på saka viser kvifor.
  far_away: Koordinatane ligg {value} km unna. Sjekk tala og UTM-sona.
  off_property: Traseen ligg {value} m frå eigedomen. Sjekk at han er teikna på rett stad.
warning:
  heading: Stemmer dette?
  go_on: Rett svaret, eller gå vidare om det stemmer.
  send: Rett svaret, eller send inn om det stemmer.

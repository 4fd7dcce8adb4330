map:
  use_mine: Bruk min posisjon
  asking: Finner posisjonen …
  found: Posisjonen er funnet, innenfor @ meter.
  refused: Nettleseren ga ingen posisjon. Gi den lov, eller trykk i kartet.
  show: Vis kart
  label: Kart
  press: 'Trykk i kartet for å sette eller flytte punktet. Med tastatur: piltastene flytter kartet, + og − zoomer, og Enter setter punktet midt i kartet.'
  moved: Punktet er satt.
  away: Kartet kan ikke hentes nå. Beskriv stedet med ord i stedet.
  nearer: Zoom inn
  farther: Zoom ut
  credit: Kartgrunnlag
  coordinates: Skriv koordinater i stedet
  position: Koordinater
  position_help: Breddegrad og lengdegrad, for eksempel 60.39130, 5.32210.
  position_wrong: 'Skriv koordinatene slik: 60.39130, 5.32210.'
  choose: Saken er rød, og andre åpne saker er blå. Trykk på et punkt for å se hva det er.
  not_fetched: Kartet kan ikke hentes nå.
  of_site: Kart over arbeidsstedet
  around: Større kart, og andre saker i nærheten
  here: Saken gjelder
  nearby: Andre åpne saker i nærheten
  nobody_near: Ingen andre åpne saker innen 300 meter.
  not_placed: Ingen har satt et punkt på kartet for eiendommen i denne saken.
  draw: Tegn i kartet
  tool:
    draw: Tegn
    move: Flytt
    cut: Slett
  draw_help:
    area: 'Tegn: trykk på hvert hjørne, og på det første til slutt. Flytt: dra i et hjørne, eller i en kant for å lage et nytt. Slett: trykk på et hjørne eller et område.'
    line: 'Tegn: trykk på hvert knekkpunkt, og to ganger på det siste. Flytt: dra i et punkt, eller i linjen for å lage et nytt. Slett: trykk på et punkt eller en linje.'
  shape_help: Ett punkt per linje med breddegrad og lengdegrad, for eksempel 60.39130, 5.32210. Tom linje mellom to tegninger.
  drawn:
    one: Tegnet i kartet med {count} punkt
    other: Tegnet i kartet med {count} punkter
  shape_metres: Du kan også skrive øst og nord i UTM-sone {zone}.
  length: "Lengde: {metres} m"

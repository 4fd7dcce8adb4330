map:
  use_mine: Bruk posisjonen min
  asking: Finn posisjonen …
  found: Posisjonen er funnen, innanfor @ meter.
  refused: Nettlesaren gav ingen posisjon. Gi han lov, eller trykk i kartet.
  show: Vis kart
  label: Kart
  press: 'Trykk i kartet for å setje eller flytte punktet. Med tastatur: piltastane flyttar kartet, + og − zoomar, og Enter set punktet midt i kartet.'
  moved: Punktet er sett.
  away: Kartet kan ikkje hentast no. Beskriv staden med ord i staden.
  nearer: Zoom inn
  farther: Zoom ut
  credit: Kartgrunnlag
  coordinates: Skriv koordinatar i staden
  position: Koordinatar
  position_help: Breiddegrad og lengdegrad, til dømes 60.39130, 5.32210.
  position_wrong: 'Skriv koordinatane slik: 60.39130, 5.32210.'
  choose: Saka er raud, og andre opne saker er blå. Trykk på eit punkt for å sjå kva det er.
  not_fetched: Kartet kan ikkje hentast no.
  of_site: Kart over arbeidsstaden
  around: Større kart, og andre saker i nærleiken
  here: Saka gjeld
  nearby: Andre opne saker i nærleiken
  nobody_near: Ingen andre opne saker innan 300 meter.
  not_placed: Ingen har sett eit punkt på kartet for eigedomen i denne saka.
  draw: Teikn i kartet
  tool:
    draw: Teikn
    move: Flytt
    cut: Slett
  draw_help:
    area: 'Teikn: trykk på kvart hjørne, og på det første til slutt. Flytt: dra i eit hjørne, eller i ein kant for å lage eit nytt. Slett: trykk på eit hjørne eller eit område.'
    line: 'Teikn: trykk på kvart knekkpunkt, og to gonger på det siste. Flytt: dra i eit punkt, eller i linja for å lage eit nytt. Slett: trykk på eit punkt eller ei linje.'
  shape_help: Eitt punkt per linje med breiddegrad og lengdegrad, til dømes 60.39130, 5.32210. Tom linje mellom to teikningar.
  drawn:
    one: Teikna i kartet med {count} punkt
    other: Teikna i kartet med {count} punkt
  shape_metres: Du kan òg skrive aust og nord i UTM-sone {zone}.
  length: "Lengd: {metres} m"

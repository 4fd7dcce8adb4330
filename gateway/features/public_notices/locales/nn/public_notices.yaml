public_notices:
  title: Driftsmeldingar
  lead: Stengt vatn, kokevarsel og fare for flaum.
  none: Ingen driftsmeldingar.
  planned: Planlagd
  holds: Gjeld no
  over: Avslutta
  corrected: Retta
  corrected_since: Retta seinare.
  published: Publisert {when}
  earlier: Tidlegare meldingar
notice_desk:
  new: Ny driftsmelding
  drafts: Ikkje publisert enno
  published: Publisert
  preview: Slik blir ho
  written_by: Skriven av {name}
  released_by: Frigitt av {name}
  time_out: Tida er ute. Er vatnet tilbake?
  go_on: Sei frå, eller gi ny tid
  publish: Publiser no
  by_mail: E-post
  to_firms: Send meldinga til alle godkjende føretak
  change: Endre
  discard: Forkast
  needs_another: Ein kollega må frigi meldinga
  needs_another_words: Ho gjeld helsa til folk. Be ein kollega på vakt eller i sona om å lese ho her og publisere ho.
  asked: 'Dei har fått SMS, og vi ringjer dei etter tur om fem minutt. Du kan ringje sjølv:'
  waits: '{by} har skrive meldinga, og ein annan må publisere ho.'
  overtaken: Ei nyare melding er publisert, så dette utkastet kan ikkje brukast. Les den nye meldinga, og følg henne opp om noko manglar.
  go_release: Les og publiser
  next: Følg opp
  correct: Rett meldinga
  see: Sjå ho slik andre ser ho
  what: Kva har hendt?
  area: Kvar?
  area_help: Gater eller område, slik folk kjenner dei. Høgst 200 teikn.
  draw: Teikn området på eit kart
  starts: Frå
  starts_help: La stå tomt om det gjeld frå no, eller frå då vatnet vart stengt i hendinga. Ei planlagd stenging må ha begge tidene.
  colleagues_are_told: Gjeld det eit kokevarsel, får kollegaene som kan frigi det, beskjed med ein gong.
  ends: Til
  ends_help: Lat stå tomt om du ikkje veit.
  note: Meir å seie?
  note_help: Resten av teksten kjem av seg sjølv, med råd om kva folk skal gjere.
  other_languages: På nynorsk og engelsk
  read: Sjå korleis ho blir
  extent: Gjeld det heile området?
  whole: Ja, heile området
  part: Nei, berre ein del
  part_help: Skriv og teikn den delen nedanfor. I resten av området gjeld meldinga framleis.
  is_partial: Dette gjeld berre {area}. I resten av området gjeld den førre meldinga framleis.
  ended_parts: 'Meldinga gjeld ikkje lenger: {areas}'
  whole_again: La henne gjelde der igjen
  sms: SMS til innbyggjarane
  alone_because: Kvifor publiserer du åleine?
  alone_help: Bruk dette når du ikkje får tak i ein kollega. Grunnen blir lagra i loggen.
  kind:
    planned_closure: Planlagd stenging
    acute_closure: Vatnet er stengt
    changed_time: Ny tid
    closure_cancelled: Stenginga er avlyst
    water_back: Vatnet er tilbake
    boil_water: Kokevarsel
    boil_water_lifted: Opphev kokevarselet
    flood: Fare for flaum

public_notices:
  title: Driftsmeldinger
  lead: Stengt vann, kokevarsel og fare for flom.
  none: Ingen driftsmeldinger.
  planned: Planlagt
  holds: Gjelder nå
  over: Avsluttet
  corrected: Rettet
  corrected_since: Rettet senere.
  published: Publisert {when}
  earlier: Tidligere meldinger
notice_desk:
  new: Ny driftsmelding
  drafts: Ikke publisert ennå
  published: Publisert
  preview: Slik blir den
  written_by: Skrevet av {name}
  released_by: Frigitt av {name}
  time_out: Tiden er ute. Er vannet tilbake?
  go_on: Si fra, eller gi ny tid
  publish: Publiser nå
  by_mail: E-post
  to_firms: Send meldingen til alle godkjente foretak
  change: Endre
  discard: Forkast
  needs_another: En kollega må frigi meldingen
  needs_another_words: Den gjelder folks helse. Be en kollega på vakt eller i sonen om å lese den her og publisere den.
  asked: 'De har fått SMS, og vi ringer dem etter tur om fem minutter. Du kan ringe selv:'
  waits: '{by} har skrevet meldingen, og en annen må publisere den.'
  overtaken: En nyere melding er publisert, så dette utkastet kan ikke brukes. Les den nye meldingen, og følg den opp hvis noe mangler.
  go_release: Les og publiser
  next: Følg opp
  correct: Rett meldingen
  see: Se den slik andre ser den
  what: Hva har skjedd?
  area: Hvor?
  area_help: Gater eller områder, slik folk kjenner dem. Høyst 200 tegn.
  draw: Tegn området på et kart
  starts: Fra
  starts_help: La stå tomt hvis det gjelder fra nå, eller fra da vannet ble stengt i hendelsen. En planlagt stenging må ha begge tidene.
  colleagues_are_told: Gjelder det et kokevarsel, får kollegaene som kan frigi det, beskjed med en gang.
  ends: Til
  ends_help: La stå tomt hvis du ikke vet.
  note: Mer å si?
  note_help: Resten av teksten kommer av seg selv, med råd om hva folk skal gjøre.
  other_languages: På nynorsk og engelsk
  read: Se hvordan den blir
  extent: Gjelder det hele området?
  whole: Ja, hele området
  part: Nei, bare en del
  part_help: Skriv og tegn den delen nedenfor. I resten av området gjelder meldingen fortsatt.
  is_partial: Dette gjelder bare {area}. I resten av området gjelder den forrige meldingen fortsatt.
  ended_parts: 'Meldingen gjelder ikke lenger: {areas}'
  whole_again: La den gjelde der igjen
  sms: SMS til innbyggerne
  alone_because: Hvorfor publiserer du alene?
  alone_help: Bruk dette når du ikke får tak i en kollega. Grunnen lagres i loggen.
  kind:
    planned_closure: Planlagt stenging
    acute_closure: Vannet er stengt
    changed_time: Ny tid
    closure_cancelled: Stengingen er avlyst
    water_back: Vannet er tilbake
    boil_water: Kokevarsel
    boil_water_lifted: Opphev kokevarselet
    flood: Fare for flom

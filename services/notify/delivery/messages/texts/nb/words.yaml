frame:
  regards: Hilsen
  no_reply: Du kan ikke svare på denne e-posten. Du finner kontaktinformasjonen vår i portalen.
  reply: Svarer du på denne e-posten, kommer svaret inn på saken, med vedlegg.
reply:
  original: Opprinnelig e-post.eml
  no_text: (E-posten har ingen tekst.)
  continues: (Resten av teksten står i den opprinnelige e-posten.)
  end_of_text: slutten av teksten
outcome:
  approved: godkjent
  approved_with_conditions: godkjent med vilkår
  refused: avslått
  dismissed: avvist
outcome_statement: uttalelse gitt, ikke tillatelse til å starte
outcome_until: "{outcome} til og med {day}"
appeal: Dere kan klage på vedtaket {until}.
expected:
  by: Vi regner med å ha behandlet saken innen {day}.
  open: Vi tar kontakt så snart saken er behandlet.
completeness:
  complete: Alle punktene er besvart.
  partial: Noen punkter står fortsatt åpne.
after_waiving:
  information_requested: 'Svar på resten av punktene i portalen {due}.'
  supplemented: Vi går gjennom svarene dere har sendt. Dere trenger ikke gjøre noe nå.
  in_progress: Saken behandles videre. Dere trenger ikke gjøre noe nå.
case:
  numbered: sak {number}
  draft: utkastet «{type}»
rejection:
  checksum: Filen kom ikke hel fram.
  size: Filen er tom eller for stor.
  type_not_allowed: Filtypen kan ikke brukes her.
  type_mismatch: Innholdet passer ikke med filtypen i navnet.
  unreadable: Filen er skadet og kan ikke åpnes.
  encrypted: Filen, eller noe som er lagt ved i den, er beskyttet med passord.
  too_large_image: Bildet har for mange piksler.
  too_complex: Filen er for krevende å kontrollere. Lagre den på nytt i et vanlig program, eller del den opp.
  nested: Det ligger filer inni filen som ikke kan kontrolleres. Last dem opp hver for seg.
  has_programs: Filen inneholder makroer eller andre programmer. Lagre den uten, eller som PDF.
  infected: Det er virus i filen. Sjekk maskinen den kom fra.
blocks:
  new_cases: nye saker
  supplements: ettersendinger
  orders: bestillinger
and: og
page:
  asked: '{by} ber deg ta over en hendelse.'
  nameless: ukjent innmelder
  water_off:
    'yes': Vannet er stengt.
    partly: Vannet er delvis stengt.
  press_to_answer: Anrop til vakttelefonen. Trykk 1 for å svare.
  nobody_answers: Vi får ikke tak i vakten. Ring igjen om litt. Er det fare for liv, ring 110.
  danger: 'Fare: {hazards}.'
  written: 'Skrevet {day} kl. {time}, uten dekning til nå.'
  unreadable: Meldingen kunne ikke leses. Se Vaktsentralens liste
  more:
    one: én melding til
    other: '{count} meldinger til'
reporter:
  subscriber: abonnent
  rorlegger: rørlegger
  entreprenor: entreprenør
  police_fire: politi eller brannvesen
  employee: ansatt
severity:
  '1': KRITISK
  '2': HØY
  '3': MIDDELS
  '4': LAV
shut_off_undone: Stengingen {order} var ikke utført likevel
severity_changed: Alvorlighet endret fra {before} til {now}
hazard:
  ice: is på veien
  undermining: undergraving
  traffic: trafikk
  electricity: strøm
  landslide: skred
  other: annet
place:
  property: gnr. {gnr} bnr. {bnr}
  position: 'Posisjon {lat}, {lon}'
  near: Ved {address}
  unknown: ikke oppgitt
order:
  urgent: haster, tid avtales
  untimed: tid ikke avtalt
  near: Bekreft eller flytt den nå.
  passed: Tiden er passert. Sett en ny tid, eller meld arbeidet utført.
  moved_from: "Flyttet fra {window}."
  turn_on: "Vannet settes på igjen {window}."
  notify: Dere må varsle de berørte.
  notify_again: Dere må varsle de berørte på nytt.
  called_off:
    nothing_to_turn_on: vannet ikke blir stengt likevel
    done: arbeidet er meldt ferdig
    closed: saken er avsluttet
    anew: saken skal avgjøres på nytt
accepted_by_rule: "Meldingen ble behandlet automatisk, fordi svarene oppfyller regelen «{rule}», utgave {version}. Er noe feil, eller vil dere at en saksbehandler skal se på meldingen, skriver dere til oss på saken."
duty_remains: "Dette gjenstår: {duty}. Fristen er {day}."
documentation_unsent: dokumentasjonen er ikke sendt til kontroll
documentation_missing:
  one: én del mangler
  other: "{count} deler mangler"
colleague: En kollega
text_answer:
  taken: "Takk. Du har tatt hendelsen: {what}."
  ring_back: "Ring den som meldte: {phone}."
  not_understood: "Hendelsen er ikke tatt: {what}. Svar bare 1 for å ta den."
  more:
    one: "Én til venter: {what}. Svar 1 for å ta den."
    other: "{count} til venter, først: {what}. Svar 1 for å ta den."
  nothing_open: "Ingen hendelser venter på svar."
  taken_by: "{name} har allerede tatt hendelsen: {place}."
test_alarm:
  title: Ukentlig prøve av vaktvarslingen
  what_to_do: Trykk 1 når det ringer, eller svar 1 på SMS-en. Tar ingen prøven, får vaktlederen vite det.
  worked: Varslingen virker.
duty_line:
  first: vakten
  second: bakvakten
  leader: ledervakten
  nobody: Ingen
rotation_effect:
  shift_gained: "Du har {line} fra {starts} til {ends}."
  shift_lost: "Du har ikke lenger {line} fra {starts} til {ends}."
  all_shifts_lost: "Du har ikke lenger {line} fra {starts}, og heller ikke senere."
  override_mismatch: "Du er fortsatt vikar fra {starts} til {ends}, men vakten er endret."
  swap_mismatch: "Forespørselen om bytte fra {starts} til {ends} passer ikke lenger med vakten."
in_return:
  swap_asked: "{name} tar vakten din fra {starts} til {ends} i bytte."
  swap_accepted: "Du tar vakten fra {starts} til {ends} i bytte."
new_enclosures: 'Nye vedlegg: {number}'
completion_letter: "Ferdigbrevet kan dere gi til kunden: {link}"
request:
  limit:
    letter: svarfristen på mangelbrevet
    permit: fristen for å starte arbeidet
    work: fristen for å melde arbeidet ferdig
  deadline:
    letter: "Svar senest {day}."
    permit: "Arbeidet må starte innen {day}."
    passed: Fristen var {day}.
    work: Meld arbeidet ferdig senest {day}.
  settled:
    granted: er innvilget
    refused: er avslått
    withdrawn: er trukket
    expired: gikk ut uten svar
    obsolete: er ikke lenger aktuell

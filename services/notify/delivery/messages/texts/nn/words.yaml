frame:
  regards: Helsing
  no_reply: Du kan ikkje svare på denne e-posten. Du finn kontaktinformasjonen vår i portalen.
  reply: Svarar du på denne e-posten, kjem svaret inn på saka, med vedlegg.
reply:
  original: Opphavleg e-post.eml
  no_text: (E-posten har ingen tekst.)
  continues: (Resten av teksten står i den opphavlege e-posten.)
  end_of_text: slutten av teksten
outcome:
  approved: godkjent
  approved_with_conditions: godkjent med vilkår
  refused: avslått
  dismissed: avvist
outcome_statement: fråsegn gitt, ikkje løyve til å starte
outcome_until: "{outcome} til og med {day}"
appeal: De kan klage på vedtaket {until}.
expected:
  by: Vi reknar med å ha behandla saka innan {day}.
  open: Vi tek kontakt så snart saka er behandla.
completeness:
  complete: Alle punkta er svarte på.
  partial: Nokre punkt står framleis opne.
after_waiving:
  information_requested: 'Svar på resten av punkta i portalen {due}.'
  supplemented: Vi går gjennom svara de har sendt. De treng ikkje gjere noko no.
  in_progress: Saka blir behandla vidare. De treng ikkje gjere noko no.
case:
  numbered: sak {number}
  draft: utkastet «{type}»
rejection:
  checksum: Fila kom ikkje heil fram.
  size: Fila er tom eller for stor.
  type_not_allowed: Filtypen kan ikkje brukast her.
  type_mismatch: Innhaldet passar ikkje med filtypen i namnet.
  unreadable: Fila er skadd og kan ikkje opnast.
  encrypted: Fila, eller noko som er lagt ved i ho, er verna med passord.
  too_large_image: Biletet har for mange pikslar.
  too_complex: Fila er for krevjande å kontrollere. Lagre ho på nytt i eit vanleg program, eller del ho opp.
  nested: Det ligg filer inni fila som ikkje kan kontrollerast. Last dei opp kvar for seg.
  has_programs: Fila inneheld makroar eller andre program. Lagre ho utan, eller som PDF.
  infected: Det er virus i fila. Sjekk maskina ho kom frå.
blocks:
  new_cases: nye saker
  supplements: ettersendingar
  orders: bestillingar
and: og
page:
  asked: '{by} bed deg ta over ei hending.'
  nameless: ukjend innmeldar
  water_off:
    'yes': Vatnet er stengt.
    partly: Vatnet er delvis stengt.
  press_to_answer: Anrop til vakttelefonen. Trykk 1 for å svare.
  nobody_answers: Vi får ikkje tak i vakta. Ring igjen om litt. Er det fare for liv, ring 110.
  danger: 'Fare: {hazards}.'
  written: 'Skrive {day} kl. {time}, utan dekning til no.'
  unreadable: Meldinga kunne ikkje lesast. Sjå lista til Vaktsentralen
  more:
    one: éi melding til
    other: '{count} meldingar til'
reporter:
  subscriber: abonnent
  rorlegger: røyrleggjar
  entreprenor: entreprenør
  police_fire: politi eller brannvesen
  employee: tilsett
severity:
  '1': KRITISK
  '2': HØG
  '3': MIDDELS
  '4': LÅG
shut_off_undone: Stenginga {order} var ikkje utført likevel
severity_changed: Alvoret er endra frå {before} til {now}
hazard:
  ice: is på vegen
  undermining: undergraving
  traffic: trafikk
  electricity: straum
  landslide: skred
  other: anna
place:
  property: gnr. {gnr} bnr. {bnr}
  position: 'Posisjon {lat}, {lon}'
  near: Ved {address}
  unknown: ikkje oppgitt
order:
  urgent: hastar, tid blir avtalt
  untimed: tid ikkje avtalt
  near: Stadfest eller flytt henne no.
  passed: Tida er passert. Set ei ny tid, eller meld arbeidet utført.
  moved_from: "Flytta frå {window}."
  turn_on: "Vatnet blir sett på att {window}."
  notify: De må varsle dei det gjeld.
  notify_again: De må varsle dei det gjeld på nytt.
  called_off:
    nothing_to_turn_on: vatnet ikkje blir stengt likevel
    done: arbeidet er meldt ferdig
    closed: saka er avslutta
    anew: saka skal avgjerast på nytt
accepted_by_rule: "Meldinga vart behandla automatisk, fordi svara oppfyller regelen «{rule}», utgåve {version}. Er noko feil, eller vil de at ein saksbehandlar skal sjå på meldinga, skriv de til oss på saka."
duty_remains: "Dette står att: {duty}. Fristen er {day}."
documentation_unsent: dokumentasjonen er ikkje send til kontroll
documentation_missing:
  one: éin del manglar
  other: "{count} delar manglar"
colleague: Ein kollega
text_answer:
  taken: "Takk. Du har teke hendinga: {what}."
  ring_back: "Ring den som melde: {phone}."
  not_understood: "Hendinga er ikkje teken: {what}. Svar berre 1 for å ta ho."
  more:
    one: "Ei til ventar: {what}. Svar 1 for å ta ho."
    other: "{count} til ventar, først: {what}. Svar 1 for å ta ho."
  nothing_open: "Ingen hendingar ventar på svar."
  taken_by: "{name} har alt teke hendinga: {place}."
test_alarm:
  title: Vekentleg prøve av vaktvarslinga
  what_to_do: Trykk 1 når det ringjer, eller svar 1 på SMS-en. Tek ingen prøva, får vaktleiaren vite det.
  worked: Varslinga verkar.
duty_line:
  first: vakta
  second: bakvakta
  leader: leiarvakta
  nobody: Ingen
rotation_effect:
  shift_gained: "Du har {line} frå {starts} til {ends}."
  shift_lost: "Du har ikkje lenger {line} frå {starts} til {ends}."
  all_shifts_lost: "Du har ikkje lenger {line} frå {starts}, og heller ikkje seinare."
  override_mismatch: "Du er framleis vikar frå {starts} til {ends}, men vakta er endra."
  swap_mismatch: "Førespurnaden om byte frå {starts} til {ends} passar ikkje lenger med vakta."
in_return:
  swap_asked: "{name} tek vakta di frå {starts} til {ends} i byte."
  swap_accepted: "Du tek vakta frå {starts} til {ends} i byte."
new_enclosures: 'Nye vedlegg: {number}'
completion_letter: "Ferdigbrevet kan de gje til kunden: {link}"
request:
  limit:
    letter: svarfristen på mangelbrevet
    permit: fristen for å starte arbeidet
    work: fristen for å melde arbeidet ferdig
  deadline:
    letter: "Svar seinast {day}."
    permit: "Arbeidet må starte innan {day}."
    passed: Fristen var {day}.
    work: Meld arbeidet ferdig seinast {day}.
  settled:
    granted: er innvilga
    refused: er avslått
    withdrawn: er trekt
    expired: gjekk ut utan svar
    obsolete: er ikkje lenger aktuell

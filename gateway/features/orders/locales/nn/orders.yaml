orders:
  title: Bestillingar
  new: Bestill arbeid
  new_shut_off: Bestill stenging
  new_lead: Berre folka til vassverket arbeider på det offentlege nettet. Vel kva de treng hjelp til.
  none: Ingen bestillingar.
  when: Kva dag skal vi kome?
  time: Klokkeslett
  taken: oppteken
  first_free: første ledige
  no_days: Ingen ledige tider dei neste vekene. Ring sona.
  description: Kva skal gjerast?
  description_help: Til dømes kva ventil, kum eller leidning det gjeld.
  dimension: Dimensjon og materiale
  dimension_help: Til dømes 32 mm PE.
  on_site: Kven møter oss på staden?
  on_site_help: Namn og mobilnummer.
  plans_changed: Er planane endra? Send reviderte planar
  permit: Er igangsetjingsløyvet gitt?
  fee: Er tilknytingsgebyret betalt?
  answer_yes: Ja
  answer_not_needed: Trengst ikkje
  affected: Kven mistar vatnet?
  affected_help: Skriv adresser, og sei frå om nokon er sårbare, til dømes sjukeheim eller barnehage.
  told_by: Kven varslar dei?
  utility_notifies: Vassverket varslar naboane
  told_by_firm: Føretaket
  told_by_utility: Vassverket
  plans: Følgjer de den godkjende planen?
  details: Område og endra planar
  plans_yes: Ja
  plans_no: Nei, planen er endra
  urgent: Kan ikkje vente
  urgent_words: Renn det vatn no, ring {phone}. Ei hastebestilling går føre alt anna, òg når innsending er stengd. Skriv kva som skal gjerast.
  urgent_tick: Dette er ei hastebestilling
  send: Send bestillinga
  number: Bestilling {number}
  unplanned: Tid blir avtalt
  crew: Arbeidslag
  change_until: Kan endrast innan {when}.
  cancel_free:
    one: De kan avbestille gratis til kl. {at} vyrkedagen før.
    other: De kan avbestille gratis til kl. {at}, {count} vyrkedagar før.
  change_until_passed: Fristen for å endre er ute. Ring sona om noko må endrast.
  log: Kva har skjedd
  in_order: I orden
  undo_inspection: Angre resultatet
  reason: Grunngiving
  reason_told: Føretaket får lese henne.
  message: Beskjed til føretaket
  day: Dag
  from: Frå
  to: Til
  any_crew: Det første som er ledig
  week: Veke {week}
  before: Førre veke
  after: Neste veke
  this_week: Denne veka
  zone: Sone
  all_zones: Alle soner
  waiting: Ventar på dykk
  waiting_none: Ingen bestillingar ventar.
  week_none: Ingen bestillingar denne veka.
  water_off: Vatnet er stengt her
  register_turn_on: Registrer påsetjing
  urgent_turn_on: "Skal vatnet på att på ein av desse stadene, registrerer du det på stenginga:"
  water_off_help: Det er ikkje avtalt når det skal på att. Avtal det med føretaket.
  turn_on_follows: Påsetjinga blir stadfesta og flytta saman med stenginga. Står ho framleis og ventar etterpå, må du opne henne.
  no_crew: Utan lag
  day_off: Fri
  free: Ledig
  drag: Dra ei bestilling til eit anna lag eller ein annan dag, eller opne henne og vel ny tid.
  not_moved: Bestillinga vart ikkje flytta. Prøv igjen.
  wasted:
    one: Éin bomtur
    other: '{count} bomturar'
  rules: Reglar for bestilling
  rules_lead: Fristar, tider og arbeidslag. Bestillingar som har fått tid, held på henne.
  rule_offered: Kan bestillast
  rule_days: Verkedagar før
  rule_cutoff: Innan klokka
  rule_change: 'Endring og avbestilling: verkedagar før'
  rule_windows: Tider
  rule_windows_help: Éi på kvar linje, til dømes 08:00-10:00.
  closed: Stengde dagar
  closed_help: Dagar utanom helg og heilagdagar då ingen rykkjer ut. Éin dato på kvar linje, til dømes 2027-05-14.
  crews: Arbeidslag
  crews_help: 'Eitt lag på kvar linje: sone, kode, namn. Til dømes: sentrum, 1, Lag 1. Ei sone utan lag tek imot alle bestillingar og planlegg for hand.'
  urgent_new: Registrer hasteoppdrag
  urgent_new_lead: Når eit føretak ringjer og arbeidet ikkje kan vente. Føretaket sender inn meldinga etterpå.
  urgent_orgnr: Føretak
  urgent_which: Kva føretak?
  urgent_orgnr_help: Namn eller organisasjonsnummer. Føretaket må vere godkjent.
  urgent_place: Kvar er det?
  urgent_kind: Kva trengst?
  urgent_any_zone: Veit ikkje
  urgent_send: Registrer oppdraget
  urgent_anyway: Send mannskap likevel
  urgent_anyway_words: Er føretaket ikkje godkjent, kan vi ikkje bestille i namnet deira. Mannskapet går ut på ei hending med det du har skrive. Eit godkjent røyrleggjarføretak må sende inn meldinga etterpå. Sei det til dei som ringjer.
  urgent_send_crew: Send mannskap utan bestilling
  not_applied: Føretaket har ikkje sendt inn meldinga enno
  in_catalogue: Arbeid på det offentlege nettet gjer vassverket. De bestiller det frå saka når ho er godkjend.
  lead:
    one: Blir bestilt verkedagen før, innan kl. {at}.
    other: 'Blir bestilt {count} verkedagar før, innan kl. {at}.'
  early: 'Bestillinga gjeld {day} – er det rett bestilling?'
  turn_on_missing: Vatnet er stengt, og ingen har bestilt at det skal på att.
  turn_on_call: 'Ring {phone} når vatnet skal på att.'
  turn_on_too: Vatnet blir ikkje sett på av seg sjølv.
  turn_on_order: Bestill når det skal på igjen
  turn_on_when: Når skal vatnet på att?
  turn_on_first: Vatnet kan ikkje setjast på før det er stengt.
  turn_on_ordered: Vatnet blir sett på att
  turn_on_later: Vi bestiller det seinare
  again: Bestill på nytt
  told_wrong_time: Dei det gjeld har fått feil tid. Varsle dei på nytt.
  missed: Tida er passert utan at bestillinga vart stadfesta. Ho treng ei ny tid.
  new_time_untold: Dei det gjeld er ikkje varsla om den nye tida.
  urgent_sent: 'Vakta er varsla og ringjer dykk. Høyrer de ikkje noko snart, ring {phone}.'
  save: Lagre
  status:
    sent: Ventar på stadfesting
    accepted: Stadfesta
    planned: Planlagd
    told: Dei det gjeld er varsla
    started: Går føre seg
    done: Utført
    not_in_order: Ikkje i orden
    rejected: Avvist
    cancelled: Avbestilt
    postponed: Utsett
  action:
    place: Bestilt
    change: Vel ny tid
    cancel: Avbestill
    report_told: Dei det gjeld er varsla
    accept: Stadfest tida
    move: Gi ny tid
    reject: Avvis
    start: Vi er på plass
    complete: Utført
    report_fault: Ikkje i orden
    reopen: Angre «Utført»
    postpone: Utset
    wasted_trip: Bomtur
  urgent_call: Ingen blir ringd opp om denne bestillinga. Ring {phone} no.
  move_and_tell: "Flytt og varsle"

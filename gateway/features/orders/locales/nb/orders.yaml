orders:
  title: Bestillinger
  new: Bestill arbeid
  new_shut_off: Bestill stenging
  new_lead: Bare vannverkets folk arbeider på det offentlige nettet. Velg hva dere trenger hjelp til.
  none: Ingen bestillinger.
  when: Hvilken dag skal vi komme?
  time: Klokkeslett
  taken: opptatt
  first_free: første ledige
  no_days: Ingen ledige tider de neste ukene. Ring sonen.
  description: Hva skal gjøres?
  description_help: For eksempel hvilken ventil, kum eller ledning det gjelder.
  dimension: Dimensjon og materiale
  dimension_help: For eksempel 32 mm PE.
  on_site: Hvem møter oss på stedet?
  on_site_help: Navn og mobilnummer.
  plans_changed: Er planene endret? Send reviderte planer
  permit: Er igangsettingstillatelsen gitt?
  fee: Er tilknytningsgebyret betalt?
  answer_yes: Ja
  answer_not_needed: Trengs ikke
  affected: Hvem mister vannet?
  affected_help: Skriv adresser, og si fra hvis noen er sårbare, for eksempel sykehjem eller barnehage.
  told_by: Hvem varsler dem?
  utility_notifies: Vannverket varsler naboene
  told_by_firm: Foretaket
  told_by_utility: Vannverket
  plans: Følger dere den godkjente planen?
  details: Område og endrede planer
  plans_yes: Ja
  plans_no: Nei, planen er endret
  urgent: Kan ikke vente
  urgent_words: Renner det vann nå, ring {phone}. En hastebestilling går foran alt annet, også når innsending er stengt. Skriv hva som skal gjøres.
  urgent_tick: Dette er en hastebestilling
  send: Send bestillingen
  number: Bestilling {number}
  unplanned: Tid avtales
  crew: Arbeidslag
  change_until: Kan endres innen {when}.
  cancel_free:
    one: Dere kan avbestille gratis til kl. {at} virkedagen før.
    other: Dere kan avbestille gratis til kl. {at}, {count} virkedager før.
  change_until_passed: Fristen for å endre er ute. Ring sonen hvis noe må endres.
  log: Hva har skjedd
  in_order: I orden
  undo_inspection: Angre resultatet
  reason: Begrunnelse
  reason_told: Foretaket får lese den.
  message: Beskjed til foretaket
  day: Dag
  from: Fra
  to: Til
  any_crew: Det første som er ledig
  week: Uke {week}
  before: Forrige uke
  after: Neste uke
  this_week: Denne uken
  zone: Sone
  all_zones: Alle soner
  waiting: Venter på dere
  waiting_none: Ingen bestillinger venter.
  week_none: Ingen bestillinger denne uken.
  water_off: Vannet er stengt her
  register_turn_on: Registrer påsetting
  urgent_turn_on: "Skal vannet på igjen et av disse stedene, registrerer du det på stengingen:"
  water_off_help: Det er ikke avtalt når det skal på igjen. Avtal det med foretaket.
  turn_on_follows: Påsettingen bekreftes og flyttes sammen med stengingen. Står den fortsatt og venter etterpå, må du åpne den.
  no_crew: Uten lag
  day_off: Fri
  free: Ledig
  drag: Dra en bestilling til et annet lag eller en annen dag, eller åpne den og velg ny tid.
  not_moved: Bestillingen ble ikke flyttet. Prøv igjen.
  wasted:
    one: Én bomtur
    other: '{count} bomturer'
  rules: Regler for bestilling
  rules_lead: Frister, tider og arbeidslag. Bestillinger som har fått tid, beholder den.
  rule_offered: Kan bestilles
  rule_days: Virkedager før
  rule_cutoff: Innen klokken
  rule_change: 'Endring og avbestilling: virkedager før'
  rule_windows: Tider
  rule_windows_help: Én på hver linje, for eksempel 08:00-10:00.
  closed: Stengte dager
  closed_help: Dager utenom helg og helligdager da ingen rykker ut. Én dato på hver linje, for eksempel 2027-05-14.
  crews: Arbeidslag
  crews_help: 'Ett lag på hver linje: sone, kode, navn. For eksempel: sentrum, 1, Lag 1. En sone uten lag tar imot alle bestillinger og planlegger for hånd.'
  urgent_new: Registrer hasteoppdrag
  urgent_new_lead: Når et foretak ringer og arbeidet ikke kan vente. Foretaket sender inn meldingen etterpå.
  urgent_orgnr: Foretak
  urgent_which: Hvilket foretak?
  urgent_orgnr_help: Navn eller organisasjonsnummer. Foretaket må være godkjent.
  urgent_place: Hvor er det?
  urgent_kind: Hva trengs?
  urgent_any_zone: Vet ikke
  urgent_send: Registrer oppdraget
  urgent_anyway: Send mannskap likevel
  urgent_anyway_words: Er foretaket ikke godkjent, kan vi ikke bestille i dets navn. Mannskapet går ut på en hendelse med det du har skrevet. Et godkjent rørleggerforetak må sende inn meldingen etterpå. Si det til dem som ringer.
  urgent_send_crew: Send mannskap uten bestilling
  not_applied: Foretaket har ikke sendt inn meldingen ennå
  in_catalogue: Arbeid på det offentlige nettet gjør vannverket. Dere bestiller det fra saken når den er godkjent.
  lead:
    one: Bestilles virkedagen før, innen kl. {at}.
    other: 'Bestilles {count} virkedager før, innen kl. {at}.'
  early: 'Bestillingen gjelder {day} – er det riktig bestilling?'
  turn_on_missing: Vannet er stengt, og ingen har bestilt at det skal på igjen.
  turn_on_call: 'Ring {phone} når vannet skal på igjen.'
  turn_on_too: Vannet settes ikke på av seg selv.
  turn_on_order: Bestill når det skal på igjen
  turn_on_when: Når skal vannet på igjen?
  turn_on_first: Vannet kan ikke settes på før det er stengt.
  turn_on_ordered: Vannet settes på igjen
  turn_on_later: Vi bestiller det senere
  again: Bestill på nytt
  told_wrong_time: De berørte har fått feil tid. Varsle dem på nytt.
  missed: Tiden er passert uten at bestillingen ble bekreftet. Den trenger en ny tid.
  new_time_untold: Berørte er ikke varslet om den nye tiden.
  urgent_sent: 'Vakten er varslet og ringer dere. Hører dere ikke noe snart, ring {phone}.'
  save: Lagre
  status:
    sent: Venter på bekreftelse
    accepted: Bekreftet
    planned: Planlagt
    told: Berørte er varslet
    started: Pågår
    done: Utført
    not_in_order: Ikke i orden
    rejected: Avvist
    cancelled: Avbestilt
    postponed: Utsatt
  action:
    place: Bestilt
    change: Velg ny tid
    cancel: Avbestill
    report_told: Berørte er varslet
    accept: Bekreft tiden
    move: Gi ny tid
    reject: Avvis
    start: Vi er på plass
    complete: Utført
    report_fault: Ikke i orden
    reopen: Angre «Utført»
    postpone: Utsett
    wasted_trip: Bomtur
  urgent_call: Ingen blir ringt opp om denne bestillingen. Ring {phone} nå.
  move_and_tell: "Flytt og varsle"

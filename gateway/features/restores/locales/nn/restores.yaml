restores:
  title: Gjenoppretting
  lead: Her ser du kva som gjekk tapt då ein tryggingskopi vart lagd tilbake, og kva du må følgje opp. Listene blir sletta etter 30 dagar.
  card: Sjå kva som gjekk tapt då ein tryggingskopi vart lagd tilbake.
  none: Ingen tryggingskopi er lagd tilbake.
  waiting: Gjenoppretting som må gåast gjennom
  period: Tapt frå {start} til {end}
  banner: Portalen er gjenoppretta frå ein tryggingskopi.
  banner_words: Det som vart lagra eller sendt inn frå {start} til {end}, er borte. Sjå over sakene og bestillingane dine, og gjer det som manglar, på nytt.
  about:
    known: Tilgangar som vart fjerna, passord som vart endra, skjermingar og slettingar gjeld framleis. Anna arbeid i denne tida må gjerast på nytt.
    unknown: Portalen veit ikkje alt som skjedde i denne tida, så listene er ufullstendige. Bruk e-post, arkivet og fakturasystemet, og spør dei som var på jobb.
  reviewer:
    administrator: Administrator
    archivist: Arkivet
    duty_officer: Vaktsentralen
  task:
    known:
      administrator: Gå gjennom listene, og sørg for at dei som er nemnde, får beskjed. Innstillingar, prisar og soner som vart endra, må endrast igjen. Sporingsloggen viser kva som vart gjort.
      archivist: Merk tapte saker og journalpostar som utgått i arkivet. Registrer tapte innsynskrav på nytt.
      duty_officer: Publiser på nytt driftsmeldingar som er borte. Kontroller opne hendingar, stengt vatn og vaktplanen.
    unknown:
      administrator: API-nøklar, webhooks, kalenderlenkjer, eigarlenkjer, vakttavler og offentleg journal står på vent til du er ferdig. Fjern eller sperr igjen brukarar, føretak og nøklar som vart fjerna i denne tida, rett eigarlenkjer som vart sende til feil mottakar, og be alle som bytte passord eller sletta kontoen, om å gjere det igjen. Krediter linjer i fakturasystemet som har nummera som er hoppa over, og kontroller gebyr som vart retta.
      archivist: Skjerm igjen det som vart skjerma i denne tida. Det er synleg for føretaka til du har gjort det. Offentleg journal står på vent til du er ferdig. Merk saker og journalpostar med nummera som er hoppa over, som utgått i arkivet.
      duty_officer: Samanlikn driftsmeldingane med det som gjeld no. Ei melding som vart publisert i denne tida, er borte, og ei som vart avslutta, blir vist igjen. Kontroller også opne hendingar, stengt vatn og vaktplanen.
  open: Ikkje gjennomgått
  done: Gjennomgått
  done_by: Gjennomgått av {name} {at}.
  finish: Merk som gjennomgått
  resume: Merk som gjennomgått, og opne igjen
  inform: 'Gi beskjed til: {name}'
  message: Melding
  banner_link: Sjå kva som er borte
  kind:
    retained_notice: Driftsmeldingar som er tekne vare på
    incident: Opne hendingar som er tekne vare på
    notice: Driftsmeldingar som er borte
    case: Saker som er borte
    decision: Vedtak, svar og avslutningar som er borte
    step: Saker som har mista steg eller meldingar
    order: Bestillingar som er borte eller sette tilbake
    entry: Journalpostar som er borte
    access_request: Innsynskrav som er borte eller står utan svar igjen
    message: Varsel som vart sende om sakene
    credit: Gebyr som er krediterte
    reversal: Målarbyte som er angra
    skipped: Nummer som er hoppa over
    account: Tilgangar som må givast på nytt
    firm: Føretak som må registrerast eller behandlast på nytt
    key: Nøklar og webhooks som er borte
    paused: Nøklar og webhooks som vart sette på vent
    withdrawal: Tilgangar som framleis er fjerna eller reduserte
    shielding: Skjermingar som framleis gjeld
    disposal: Saker som er sletta igjen
  advice:
    retained_notice: Dei vart publiserte etter tryggingskopien, og blir framleis viste. Kontroller dei.
    incident: Kontroller dei. Bilete og steg på ei bestilt stenging kan mangle.
    notice: Innbyggjarane har fått dei, men portalen viser det som galdt før. Publiser eller avslutt på nytt.
    case: Dei må sendast inn på nytt, og får då eit nytt nummer.
    decision: Mottakaren har fått dei, og dei gjeld framleis. Registrer det same på nytt.
    step: Tidslinja i kvar sak seier at noko er borte.
    order: Laget eller føretaket kan rekne med ei tid, eller vatnet kan vere stengt. Bestill eller registrer på nytt.
    entry: Løpenummer og sak, med nummeret i arkivet der det er kjent.
    access_request: Fristen går framleis. Registrer kravet eller svaret på nytt.
    message: Mottakarane kan ha lese om noko som portalen ikkje lenger har.
    credit: Saka eller bestillinga er borte. Gebyret kjem igjen når arbeidet blir gjort på nytt.
    reversal: Neste fil til fakturering har ei linje som angrar bytet. Det kjem igjen når saka blir avslutta på nytt.
    skipped: Dei er eller kan vere brukte, og blir ikkje gitt ut igjen.
    account: Inviter personen igjen, eller gi rolla på nytt.
    firm: Registreringa, godkjenninga eller endringa er borte.
    key: Eigaren må opprette dei på nytt.
    paused: Be eigaren avslutte dei som ikkje skal gjelde, før du opnar igjen.
    withdrawal: Du treng ikkje gjere noko.
    shielding: Du treng ikkje gjere noko.
    disposal: Du treng ikkje gjere noko.
timeline:
  lose_steps: Seinare steg og meldingar i saka gjekk tapt då portalen vart gjenoppretta
  lose_decision: Eit vedtak, eit svar eller ei avslutning gjekk tapt då portalen vart gjenoppretta. Det må registrerast på nytt
trail:
  did:
    backup_restored: Tryggingskopi lagd tilbake
    restore_reviewed: Gjenoppretting gjennomgått
    case_restored: Saka sett tilbake til tryggingskopien
sent_message:
  restore_with_notices: Driftsmeldingar etter tryggingskopien
  restore_check_notices: Driftsmeldingar må kontrollerast etter gjenoppretting
  restore_to_review: Gjenoppretting må gåast gjennom
refusal:
  CaseLost: Saka gjekk tapt då portalen vart gjenoppretta.
  PausedAfterRestore: Dette står på vent etter at portalen vart gjenoppretta frå ein tryggingskopi. Det blir opna igjen når ein administrator har gått gjennom gjenopprettinga.
refusal_detail:
  CaseLost: Ho må sendast inn på nytt, og får eit nytt nummer. Har du fått eit svar eller vedtak i saka, kontakt oss og oppgi det gamle nummeret.

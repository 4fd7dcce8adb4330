restores:
  title: Gjenoppretting
  lead: Her ser du hva som gikk tapt da en sikkerhetskopi ble lagt tilbake, og hva du må følge opp. Listene slettes etter 30 dager.
  card: Se hva som gikk tapt da en sikkerhetskopi ble lagt tilbake.
  none: Ingen sikkerhetskopi er lagt tilbake.
  waiting: Gjenoppretting som må gjennomgås
  period: Tapt fra {start} til {end}
  banner: Portalen er gjenopprettet fra en sikkerhetskopi.
  banner_words: Det som ble lagret eller sendt inn fra {start} til {end}, er borte. Se over sakene og bestillingene dine, og gjør det som mangler, på nytt.
  about:
    known: Tilganger som ble fjernet, passord som ble endret, skjerminger og slettinger gjelder fortsatt. Annet arbeid i denne tiden må gjøres på nytt.
    unknown: Portalen vet ikke alt som skjedde i denne tiden, så listene er ufullstendige. Bruk e-post, arkivet og fakturasystemet, og spør dem som var på jobb.
  reviewer:
    administrator: Administrator
    archivist: Arkivet
    duty_officer: Vaktsentralen
  task:
    known:
      administrator: Gå gjennom listene, og sørg for at de som er nevnt, får beskjed. Innstillinger, priser og soner som ble endret, må endres igjen. Sporingsloggen viser hva som ble gjort.
      archivist: Merk tapte saker og journalposter som utgått i arkivet. Registrer tapte innsynskrav på nytt.
      duty_officer: Publiser på nytt driftsmeldinger som er borte. Kontroller åpne hendelser, stengt vann og vaktplanen.
    unknown:
      administrator: API-nøkler, webhooks, kalenderlenker, eierlenker, vakttavler og offentlig journal står på vent til du er ferdig. Fjern eller sperr igjen brukere, foretak og nøkler som ble fjernet i denne tiden, rett eierlenker som ble sendt til feil mottaker, og be alle som byttet passord eller slettet kontoen, om å gjøre det igjen. Krediter linjer i fakturasystemet som har numrene som er hoppet over, og kontroller gebyrer som ble rettet.
      archivist: Skjerm igjen det som ble skjermet i denne tiden. Det er synlig for foretakene til du har gjort det. Offentlig journal står på vent til du er ferdig. Merk saker og journalposter med numrene som er hoppet over, som utgått i arkivet.
      duty_officer: Sammenlign driftsmeldingene med det som gjelder nå. En melding som ble publisert i denne tiden, er borte, og en som ble avsluttet, vises igjen. Kontroller også åpne hendelser, stengt vann og vaktplanen.
  open: Ikke gjennomgått
  done: Gjennomgått
  done_by: Gjennomgått av {name} {at}.
  finish: Merk som gjennomgått
  resume: Merk som gjennomgått, og åpne igjen
  inform: 'Gi beskjed til: {name}'
  message: Melding
  banner_link: Se hva som er borte
  kind:
    retained_notice: Driftsmeldinger som er tatt vare på
    incident: Åpne hendelser som er tatt vare på
    notice: Driftsmeldinger som er borte
    case: Saker som er borte
    decision: Vedtak, svar og avslutninger som er borte
    step: Saker som har mistet steg eller meldinger
    order: Bestillinger som er borte eller satt tilbake
    entry: Journalposter som er borte
    access_request: Innsynskrav som er borte eller står ubesvart igjen
    message: Varsler som ble sendt om sakene
    credit: Gebyrer som er kreditert
    reversal: Målerbytter som er angret
    skipped: Numre som er hoppet over
    account: Tilganger som må gis på nytt
    firm: Foretak som må registreres eller behandles på nytt
    key: Nøkler og webhooks som er borte
    paused: Nøkler og webhooks som ble satt på vent
    withdrawal: Tilganger som fortsatt er fjernet eller redusert
    shielding: Skjerminger som fortsatt gjelder
    disposal: Saker som er slettet igjen
  advice:
    retained_notice: De ble publisert etter sikkerhetskopien, og vises fortsatt. Kontroller dem.
    incident: Kontroller dem. Bilder og steg på en bestilt stenging kan mangle.
    notice: Innbyggerne har fått dem, men portalen viser det som gjaldt før. Publiser eller avslutt på nytt.
    case: De må sendes inn på nytt, og får da et nytt nummer.
    decision: Mottakeren har fått dem, og de gjelder fortsatt. Registrer det samme på nytt.
    step: Tidslinjen i hver sak sier at noe er borte.
    order: Laget eller foretaket kan regne med en tid, eller vannet kan være stengt. Bestill eller registrer på nytt.
    entry: Løpenummer og sak, med nummeret i arkivet der det er kjent.
    access_request: Fristen løper fortsatt. Registrer kravet eller svaret på nytt.
    message: Mottakerne kan ha lest om noe som portalen ikke lenger har.
    credit: Saken eller bestillingen er borte. Gebyret kommer igjen når arbeidet gjøres på nytt.
    reversal: Neste fil til fakturering har en linje som angrer byttet. Det kommer igjen når saken avsluttes på nytt.
    skipped: De er eller kan være brukt, og gis ikke ut igjen.
    account: Inviter personen igjen, eller gi rollen på nytt.
    firm: Registreringen, godkjenningen eller endringen er borte.
    key: Eieren må opprette dem på nytt.
    paused: Be eieren avslutte dem som ikke skal gjelde, før du åpner igjen.
    withdrawal: Du trenger ikke gjøre noe.
    shielding: Du trenger ikke gjøre noe.
    disposal: Du trenger ikke gjøre noe.
timeline:
  lose_steps: Senere steg og meldinger i saken gikk tapt da portalen ble gjenopprettet
  lose_decision: Et vedtak, et svar eller en avslutning gikk tapt da portalen ble gjenopprettet. Det må registreres på nytt
trail:
  did:
    backup_restored: Sikkerhetskopi lagt tilbake
    restore_reviewed: Gjenoppretting gjennomgått
    case_restored: Saken satt tilbake til sikkerhetskopien
sent_message:
  restore_with_notices: Driftsmeldinger etter sikkerhetskopien
  restore_check_notices: Driftsmeldinger må kontrolleres etter gjenoppretting
  restore_to_review: Gjenoppretting må gjennomgås
refusal:
  CaseLost: Saken gikk tapt da portalen ble gjenopprettet.
  PausedAfterRestore: Dette står på vent etter at portalen ble gjenopprettet fra en sikkerhetskopi. Det åpnes igjen når en administrator har gått gjennom gjenopprettingen.
refusal_detail:
  CaseLost: Den må sendes inn på nytt, og får et nytt nummer. Har du fått et svar eller vedtak i saken, kontakt oss og oppgi det gamle nummeret.

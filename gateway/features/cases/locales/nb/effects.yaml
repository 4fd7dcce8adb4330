trail:
  did:
    case_affected: Virkning av en annen sak endret
    reversal_handled: Omgjøring behandlet
action:
  announce_reversal: Varsle om omgjøring
  drop_reversal: Trekk varselet om omgjøring
  reverse_decision: Omgjør vedtaket
  release_hold: Opphev stansen
  end_permit: Avslutt tillatelsen
  restore_permit: La tillatelsen gjelde igjen
timeline:
  announce_reversal: Varsel om omgjøring
  drop_reversal: Varselet om omgjøring er trukket
  reverse_decision: Vedtaket er omgjort
  release_hold: Stansen ble opphevet av oss
  end_permit: Tillatelsen ble avsluttet av oss
  restore_permit: Avslutningen av tillatelsen er angret
  appeal_reversal: Klagen gjelder en omgjøring
  overturn_reversal: Klagen på omgjøringen har ført fram
  effect_conditions: Vilkår fra en annen sak er endret
  close_ended: Saken er avsluttet
  reopen_ended: Saken er åpnet igjen
  effect_held: Arbeidet må vente på en annen sak
  effect_released: Arbeidet trenger ikke vente lenger
  effect_drawings: Andre planer gjelder
  effect_replaced: Tillatelsen er erstattet
  effect_ended: Tillatelsen gjelder ikke lenger
  effect_restored: Tillatelsen gjelder igjen
stage:
  held: Må vente
  replaced: Erstattet
  ended: Tillatelsen er avsluttet
reason:
  held: Arbeidet må vente på en annen sak. Se øverst på saken.
  no_permit: Saken har ingen løpende tillatelse.
  permit_ended: Saken ble avsluttet sammen med tillatelsen, og åpnes hvis den gjelder igjen.
field:
  orders_cancelled: Foretaket har bestilt arbeid som ikke er utført. Det blir avlyst.
  period_has_ended: Perioden det er søkt om, er over, så tillatelsen går ut med en gang. Trenger søkeren en ny periode, ber du om den i et mangelbrev.
  approval_is_lost: Søkeren mister godkjenningen til det er gjort et nytt vedtak. Bruk denne grunnen bare når det ikke er til skade, for eksempel når søkeren selv har bedt om det.
  not_granted: Saken har en dispensasjon eller reviderte planer som ikke er innvilget.
  reversal_appealed: Omgjøringen er påklaget. Fører klagen fram, blir dette vedtaket opphevet.
  case_held: Arbeidet i saken må vente på en dispensasjon eller reviderte planer.
  already_notified: Vedtaket er alt sendt til søkeren. Velg en annen grunn.
  notice_missing: Søkeren må varsles først. Bruk «Varsle om omgjøring», eller velg hvorfor varsel ikke trengs.
  notice_running: Fristen for å uttale seg er ikke ute. Vent, eller velg hvorfor du ikke kan vente.
  notice_period: Velg en dag fra i morgen til tolv uker fram i tid.
  needs_revision: Saken er godkjent, så en ny tegning krever et nytt vedtak. Send den som reviderte planer.
  not_replaceable: Dette dokumentet kan ikke erstattes. Velg et som er sendt inn i saken.
  no_revisions: Vi tar ikke imot reviderte planer i portalen. Skriv til oss i saken.
effects:
  heading:
    held: Ikke start, og stans arbeid som er i gang. Det må vente på en annen sak.
    replaced: Tillatelsen er erstattet av en ny.
    ended: Tillatelsen gjelder ikke lenger.
  staff:
    held: Arbeidet må vente på en annen sak.
    replaced: Tillatelsen er erstattet av en ny.
    ended: Tillatelsen gjelder ikke lenger.
  waiting:
    holds: ikke avgjort.
    amends: ikke avgjort.
  refused:
    holds: ikke innvilget ({day}).
    amends: ikke godkjent ({day}). Planene er som før.
  applies:
    holds: innvilget {day}.
    amends: godkjent {day}. Endringene går foran søknaden.
    replaces: erstatter denne tillatelsen.
    ends: avslutter denne tillatelsen.
  is_released: Arbeidet trenger ikke vente på den.
  what_is_approved: Dette er godkjent
  acceptance_undone: Svaret vårt på meldingen gjelder ikke lenger. Vent med arbeidet til dere får et nytt.
  built_without: Arbeidet er meldt ferdig, men dispensasjonen er ikke innvilget.
  read_decision: Les vedtaket
  ended_by_staff: "Avsluttet {day}:"
  after_refusal: Arbeidet venter til vi har sett at planene følger kravet. Send endrede tegninger hvis det trengs og ikke er gjort, eller skriv til oss.
  after_refusal_staff: Etter et avslag på dispensasjon står arbeidet til en godkjenner velger «Opphev stansen», også om senere planer er godkjent.
  held_if_approved: Selv om denne saken godkjennes, må arbeidet vente på saken over.
  see_main: Se i hovedsaken {number} hvilke tegninger som gjelder, og om arbeidet kan starte
  none_named: Saken oppgir ikke den tidligere tillatelsen. Finnes den på eiendommen, må en godkjenner velge «Avslutt tillatelsen» der.
  before_sending:
    holds: Når dere sender søknaden, må arbeidet i hovedsaken vente til den er innvilget.
    amends: Endrede tegninger krever et nytt vedtak. Når dere sender dem, må arbeidet i hovedsaken vente på svaret.
  continue: Gå videre med en søknad
  continue_lead: Velg hva dere vil søke om. Svarene fra {number} fylles inn.
  continued: Foretak som er med i den saken, blir invitert når dere sender.
  continues: Bygger på {number}
  words:
    release_hold: Foretakene kan igjen melde oppstart og bestille arbeid, etter planene som er godkjent.
    end_permit: For en tillatelse som ikke er i bruk lenger, som når en utskiller er fjernet. Kravet om å rapportere faller bort. Er søkeren uenig, må vedtaket omgjøres i stedet.
    restore_permit: Oppgavene kommer tilbake med de opprinnelige fristene. Avlyste bestillinger må bestilles på nytt.
    drop_reversal: Vedtaket står, og søkeren får beskjed.
drawings:
  current: Tegningene som gjelder
  submitted: Tegningene som en godkjenning vil gjelde
  unavailable: kan ikke vises nå. Spør oss før dere bruker en annen versjon.
  revised_by: Revidert i {number}
  revised: Fra reviderte planer
  replaced_by: Erstattet av {name}
  replaces: Erstatter {name}
  what: Hva sender dere?
  which: Tegning
  other_documents: Andre dokumenter og opplysninger
  new_version: Ny versjon av «{name}»
  new_drawing: En ny tegning
  something_else: Noe annet enn en tegning
  needs_decision: Saken er godkjent, så tegningen krever et nytt vedtak. Dere beskriver endringen og legger ved filen i neste steg.
  no_decision: Dette krever ikke nytt vedtak, og endrer ikke det som er godkjent.
  with_application: Det blir behandlet sammen med saken, og krever ikke eget vedtak.
  revise: Fortsett til reviderte planer
  which_replaced: Hvilke godkjente tegninger erstattes?
  which_replaced_help: Tegninger som dere ikke krysser av for, gjelder fortsatt.
reversal:
  announce_words: Søkeren får et brev, og kan uttale seg. Vedtaket gjelder så lenge.
  announce_again: Send nytt varsel om omgjøring
  what_is_wrong: Hva er galt med vedtaket, og hva vurderer dere å endre?
  respond_by: Frist for å uttale seg
  reverse_words: Vedtaket oppheves straks, og bestillinger som ikke er utført, avlyses. Søkeren får et brev. Saken får så et nytt vedtak på vanlig måte, med ny klagefrist og uten nytt gebyr.
  why: Grunn til omgjøring (forvaltningsloven §[reversal])
  ground:
    invalid: Vedtaket er ugyldig
    other_basis: Annen lov, vedtaket selv eller alminnelige regler gir adgang
    no_detriment: Endringen er ikke til skade for noen part
    not_notified: Vedtaket er ikke kommet fram til søkeren
  notice_omitted: Unntak fra forhåndsvarsel
  notice_help: Er omgjøringen til skade for søkeren, må fristen i et varsel være ute, hvis ikke et unntak gjelder (§[advance_notice]).
  no_exception: Ingen unntak
  omitted:
    heard: Søkeren har alt uttalt seg, eller hatt tid til det
    urgent: Omgjøringen kan ellers komme for sent
    no_address: Søkeren har ingen kjent adresse
  announced: Vi vurderer å omgjøre vedtaket. Det gjelder inntil videre. Søkeren kan uttale seg i en beskjed til og med {day}.
  comments_ended: Vi vurderer å omgjøre vedtaket. Det gjelder inntil videre. Fristen for å uttale seg var {day}.
  announced_staff: Søkeren er varslet om omgjøring, og kan uttale seg til og med {day}.
  reversed: Vedtaket ble omgjort {day}.
  appeal: Klag på omgjøringen
  overturned: Klagen på omgjøringen har ført fram. Saken får et nytt vedtak i samsvar med det.
  to_settle: En godkjenner må omgjøre vedtaket eller trekke varselet.

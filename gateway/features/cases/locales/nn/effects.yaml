trail:
  did:
    case_affected: Verknad av ei anna sak endra
    reversal_handled: Omgjering behandla
action:
  announce_reversal: Varsle om omgjering
  drop_reversal: Trekk varselet om omgjering
  reverse_decision: Gjer om vedtaket
  release_hold: Opphev stansen
  end_permit: Avslutt løyvet
  restore_permit: Lat løyvet gjelde igjen
timeline:
  announce_reversal: Varsel om omgjering
  drop_reversal: Varselet om omgjering er trekt
  reverse_decision: Vedtaket er gjort om
  release_hold: Stansen vart oppheva av oss
  end_permit: Løyvet vart avslutta av oss
  restore_permit: Avsluttinga av løyvet er angra
  appeal_reversal: Klaga gjeld ei omgjering
  overturn_reversal: Klaga på omgjeringa har ført fram
  effect_conditions: Vilkår frå ei anna sak er endra
  close_ended: Saka er avslutta
  reopen_ended: Saka er opna igjen
  effect_held: Arbeidet må vente på ei anna sak
  effect_released: Arbeidet treng ikkje vente lenger
  effect_drawings: Andre planar gjeld
  effect_replaced: Løyvet er erstatta
  effect_ended: Løyvet gjeld ikkje lenger
  effect_restored: Løyvet gjeld igjen
stage:
  held: Må vente
  replaced: Erstatta
  ended: Løyvet er avslutta
reason:
  held: Arbeidet må vente på ei anna sak. Sjå øvst på saka.
  no_permit: Saka har ikkje noko løpande løyve.
  permit_ended: Saka vart avslutta saman med løyvet, og blir opna om det gjeld igjen.
field:
  orders_cancelled: Føretaket har bestilt arbeid som ikkje er utført. Det blir avlyst.
  period_has_ended: Perioden det er søkt om, er over, så løyvet går ut med ein gong. Treng søkjaren ein ny periode, ber du om han i eit mangelbrev.
  approval_is_lost: Søkjaren mistar godkjenninga til det er gjort eit nytt vedtak. Bruk denne grunnen berre når det ikkje er til skade, til dømes når søkjaren sjølv har bede om det.
  not_granted: Saka har ein dispensasjon eller reviderte planar som ikkje er innvilga.
  reversal_appealed: Omgjeringa er påklaga. Fører klaga fram, blir dette vedtaket oppheva.
  case_held: Arbeidet i saka må vente på ein dispensasjon eller reviderte planar.
  already_notified: Vedtaket er alt sendt til søkjaren. Vel ein annan grunn.
  notice_missing: Søkjaren må varslast først. Bruk «Varsle om omgjering», eller vel kvifor varsel ikkje trengst.
  notice_running: Fristen for å uttale seg er ikkje ute. Vent, eller vel kvifor du ikkje kan vente.
  notice_period: Vel ein dag frå i morgon til tolv veker fram i tid.
  needs_revision: Saka er godkjend, så ei ny teikning krev eit nytt vedtak. Send ho som reviderte planar.
  not_replaceable: Dette dokumentet kan ikkje erstattast. Vel eitt som er sendt inn i saka.
  no_revisions: Vi tek ikkje imot reviderte planar i portalen. Skriv til oss i saka.
effects:
  heading:
    held: Ikkje start, og stans arbeid som er i gang. Det må vente på ei anna sak.
    replaced: Løyvet er erstatta av eit nytt.
    ended: Løyvet gjeld ikkje lenger.
  staff:
    held: Arbeidet må vente på ei anna sak.
    replaced: Løyvet er erstatta av eit nytt.
    ended: Løyvet gjeld ikkje lenger.
  waiting:
    holds: ikkje avgjord.
    amends: ikkje avgjorde.
  refused:
    holds: ikkje innvilga ({day}).
    amends: ikkje godkjende ({day}). Planane er som før.
  applies:
    holds: innvilga {day}.
    amends: godkjende {day}. Endringane går føre søknaden.
    replaces: erstattar dette løyvet.
    ends: avsluttar dette løyvet.
  is_released: Arbeidet treng ikkje vente på ho.
  what_is_approved: Dette er godkjent
  acceptance_undone: Svaret vårt på meldinga gjeld ikkje lenger. Vent med arbeidet til de får eit nytt.
  built_without: Arbeidet er meldt ferdig, men dispensasjonen er ikkje innvilga.
  read_decision: Les vedtaket
  ended_by_staff: "Avslutta {day}:"
  after_refusal: Arbeidet ventar til vi har sett at planane følgjer kravet. Send endra teikningar om det trengst og ikkje er gjort, eller skriv til oss.
  after_refusal_staff: Etter eit avslag på dispensasjon står arbeidet til ein godkjennar vel «Opphev stansen», også om seinare planar er godkjende.
  held_if_approved: Sjølv om denne saka blir godkjend, må arbeidet vente på saka over.
  see_main: Sjå i hovudsaka {number} kva teikningar som gjeld, og om arbeidet kan starte
  none_named: Saka oppgir ikkje det tidlegare løyvet. Finst det på eigedomen, må ein godkjennar velje «Avslutt løyvet» der.
  before_sending:
    holds: Når de sender søknaden, må arbeidet i hovudsaka vente til han er innvilga.
    amends: Endra teikningar krev eit nytt vedtak. Når de sender dei, må arbeidet i hovudsaka vente på svaret.
  continue: Gå vidare med ein søknad
  continue_lead: Vel kva de vil søkje om. Svara frå {number} blir fylte inn.
  continued: Føretak som er med i den saka, blir inviterte når de sender.
  continues: Byggjer på {number}
  words:
    release_hold: Føretaka kan igjen melde oppstart og bestille arbeid, etter planane som er godkjende.
    end_permit: For eit løyve som ikkje er i bruk lenger, som når ein utskiljar er fjerna. Kravet om å rapportere fell bort. Er søkjaren usamd, må vedtaket gjerast om i staden.
    restore_permit: Oppgåvene kjem tilbake med dei opphavlege fristane. Avlyste bestillingar må bestillast på nytt.
    drop_reversal: Vedtaket står, og søkjaren får beskjed.
drawings:
  current: Teikningane som gjeld
  submitted: Teikningane som ei godkjenning vil gjelde
  unavailable: kan ikkje visast no. Spør oss før de brukar ein annan versjon.
  revised_by: Revidert i {number}
  revised: Frå reviderte planar
  replaced_by: Erstatta av {name}
  replaces: Erstattar {name}
  what: Kva sender de?
  which: Teikning
  other_documents: Andre dokument og opplysningar
  new_version: Ny versjon av «{name}»
  new_drawing: Ei ny teikning
  something_else: Noko anna enn ei teikning
  needs_decision: Saka er godkjend, så teikninga krev eit nytt vedtak. De skildrar endringa og legg ved fila i neste steg.
  no_decision: Dette krev ikkje nytt vedtak, og endrar ikkje det som er godkjent.
  with_application: Det blir behandla saman med saka, og krev ikkje eige vedtak.
  revise: Hald fram til reviderte planar
  which_replaced: Kva godkjende teikningar blir erstatta?
  which_replaced_help: Teikningar som de ikkje kryssar av for, gjeld framleis.
reversal:
  announce_words: Søkjaren får eit brev, og kan uttale seg. Vedtaket gjeld så lenge.
  announce_again: Send nytt varsel om omgjering
  what_is_wrong: Kva er gale med vedtaket, og kva vurderer de å endre?
  respond_by: Frist for å uttale seg
  reverse_words: Vedtaket blir oppheva straks, og bestillingar som ikkje er utførte, blir avlyste. Søkjaren får eit brev. Saka får så eit nytt vedtak på vanleg måte, med ny klagefrist og utan nytt gebyr.
  why: Grunn til omgjering (forvaltningslova §[reversal])
  ground:
    invalid: Vedtaket er ugyldig
    other_basis: Anna lov, vedtaket sjølv eller allmenne reglar gir høve
    no_detriment: Endringa er ikkje til skade for nokon part
    not_notified: Vedtaket er ikkje kome fram til søkjaren
  notice_omitted: Unntak frå førehandsvarsel
  notice_help: Er omgjeringa til skade for søkjaren, må fristen i eit varsel vere ute, om ikkje eit unntak gjeld (§[advance_notice]).
  no_exception: Ingen unntak
  omitted:
    heard: Søkjaren har alt uttalt seg, eller hatt tid til det
    urgent: Omgjeringa kan elles kome for seint
    no_address: Søkjaren har inga kjend adresse
  announced: Vi vurderer å gjere om vedtaket. Det gjeld inntil vidare. Søkjaren kan uttale seg i ein beskjed til og med {day}.
  comments_ended: Vi vurderer å gjere om vedtaket. Det gjeld inntil vidare. Fristen for å uttale seg var {day}.
  announced_staff: Søkjaren er varsla om omgjering, og kan uttale seg til og med {day}.
  reversed: Vedtaket vart gjort om {day}.
  appeal: Klag på omgjeringa
  overturned: Klaga på omgjeringa har ført fram. Saka får eit nytt vedtak i samsvar med det.
  to_settle: Ein godkjennar må gjere om vedtaket eller trekkje varselet.

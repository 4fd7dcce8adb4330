rows:
  row: Rad
  add: Legg til rad
  remove: Fjern raden
  of:
    pipes:
      row: Ledning
      add: Legg til ledning
    manholes:
      row: Kum
      add: Legg til kum
    firms:
      row: Foretak
      add: Legg til foretak
field:
  case_unknown: Vi finner ikke saken. Sjekk saksnummeret.
  case_not_open: Saken er avsluttet, eller ikke sendt inn.
  case_not_approved: Saken er ikke godkjent.
  case_not_permit: Saken har ingen godkjent tillatelse.
  case_not_yours: Dere har ikke rett til å endre denne saken. Be foretaket som søkte, om å gjøre det.
  case_not_main: Oppgi nummeret på hovedsaken, ikke på en dispensasjon eller reviderte planer.
  case_of_other_type: Saken gjelder en annen slags tillatelse. Kontroller saksnummeret.
  case_not_decided: Det er ikke gjort vedtak i saken, eller vedtaket er allerede påklaget. En klage til sendes som beskjed i den saken.
catalogue:
  closes: "Åpen {day}"
  utility_opens: "Portalen åpner for nye saker {day}"
  drafts_before: "Dere kan lese katalogen og skrive utkast allerede nå."
  draft_now: "Dere kan skrive utkastet nå og sende inn når det åpner."
  search: Finn skjemaet
  search_help: "Søk på hva det gjelder, eller på det gamle navnet på skjemaet."
  hits:
    one: Ett treff på «{q}»
    other: "{count} treff på «{q}»"
  no_hits: Ingen treff på «{q}»
  topics: Hva vil du gjøre?
  topic:
    plan: Avklare før du søker
    connect: Knytte til vann og avløp
    work: Arbeide på private ledninger
    meter: Montere eller bytte vannmåler
    discharge: Slippe på eller slippe ut avløpsvann
    mains: Bygge ledninger kommunen overtar
    running: Følge opp en sak dere har
  sometimes: "(kommer an på svarene)"
  if_demanded: (hvis det er aktuelt, eller vedtaket krever det)
  qualifications: Krav til kompetanse
  firm_proves: "Foretaket må ha dokumentert:"
  or: eller
  qualifications_lead: "Den som utfører arbeidet, må ha ett av disse:"
  for_private: Er du privatperson?
  private_too: Privatpersoner sender dette inn på nettsidene til kommunen, ikke her.
  private_hires: "Dette kan bare sendes inn av et foretak. Ta kontakt med et rørlegger-, entreprenør- eller konsulentforetak."
  appeal: Klage
  appeal_words: "Vedtaket kan påklages innen {weeks} uker. Klagen avgjøres av:"
  old_names: Het før
  printable: Utskriftsvennlig side
timeline:
  refer: En ny sak viser til denne

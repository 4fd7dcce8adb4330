rows:
  row: Rad
  add: Legg til rad
  remove: Fjern rada
  of:
    pipes:
      row: Leidning
      add: Legg til leidning
    manholes:
      row: Kum
      add: Legg til kum
    firms:
      row: Føretak
      add: Legg til føretak
field:
  case_unknown: Vi finn ikkje saka. Sjekk saksnummeret.
  case_not_open: Saka er avslutta, eller ikkje send inn.
  case_not_approved: Saka er ikkje godkjend.
  case_not_permit: Saka har ikkje noko godkjent løyve.
  case_not_yours: De har ikkje rett til å endre denne saka. Be føretaket som søkte, om å gjere det.
  case_not_main: Oppgi nummeret på hovudsaka, ikkje på ein dispensasjon eller reviderte planar.
  case_of_other_type: Saka gjeld eit anna slag løyve. Kontroller saksnummeret.
  case_not_decided: Det er ikkje gjort vedtak i saka, eller vedtaket er alt påklaga. Ei klage til sender du som beskjed i den saka.
catalogue:
  closes: "Open {day}"
  utility_opens: "Portalen opnar for nye saker {day}"
  drafts_before: "De kan lese katalogen og skrive utkast allereie no."
  draft_now: "De kan skrive utkastet no og sende inn når det opnar."
  search: Finn skjemaet
  search_help: "Søk på kva det gjeld, eller på det gamle namnet på skjemaet."
  hits:
    one: Eitt treff på «{q}»
    other: "{count} treff på «{q}»"
  no_hits: Ingen treff på «{q}»
  topics: Kva vil du gjere?
  topic:
    plan: Avklare før du søkjer
    connect: Knyte til vatn og avløp
    work: Arbeide på private leidningar
    meter: Montere eller byte vassmålar
    discharge: Sleppe på eller sleppe ut avløpsvatn
    mains: Byggje leidningar kommunen overtek
    running: Følgje opp ei sak de har
  sometimes: "(kjem an på svara)"
  if_demanded: (om det er aktuelt, eller vedtaket krev det)
  qualifications: Krav til kompetanse
  firm_proves: "Føretaket må ha dokumentert:"
  or: eller
  qualifications_lead: "Den som utfører arbeidet, må ha eitt av desse:"
  for_private: Er du privatperson?
  private_too: Privatpersonar sender dette inn på nettsidene til kommunen, ikkje her.
  private_hires: "Dette kan berre sendast inn av eit føretak. Ta kontakt med eit røyrleggjar-, entreprenør- eller konsulentføretak."
  appeal: Klage
  appeal_words: "Vedtaket kan påklagast innan {weeks} veker. Klaga blir avgjord av:"
  old_names: Heitte før
  printable: Utskriftsvennleg side
timeline:
  refer: Ei ny sak viser til denne

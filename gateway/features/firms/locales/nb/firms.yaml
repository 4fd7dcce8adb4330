# Firm search and selection, and the text that tells private individuals where to go instead.
private:
  heading: Er du privatperson?
  words: Portalen er for foretak. Skjemaene for privatpersoner finner du hos {utility}.
  forms: Skjemaer for privatpersoner
find:
  open_for: Åpne Entreprenørportalen for {firm}
front:
  opens: Portalen åpner for innsending {when}.
enrol:
  since: Siden {day} logger alle inn i to trinn.
firm:
  status:
    merged: Slått sammen
acting:
  login_for: Du logger inn for {firm} hos {utility}.
  switch: Bytt foretak
  switch_words: Du handler nå for {now}. Vil du i stedet handle for {firm} hos {utility}?
  nobody: ingen
  act_for: Bytt til {firm}
  stay: Bli der jeg er
  not_in: Du er ikke bruker i {firm}.
  ask_admin: Be en brukeradministrator i foretaket om å legge deg til.
timeline:
  firm_merged: Foretaket ble slått sammen med et annet
  firm_renamed: Foretaket skiftet navn
refusal:
  SameFirm: Et foretak kan ikke slås sammen med seg selv.
firms:
  new_name: Nytt navn
  new_name_words: Foretaket beholder det gamle navnet til du har godtatt det nye.
  take_name: Godta navnet
  refuse_name: Avvis navnet
  new_professions: Nye fagområder
  new_professions_words: Foretaket beholder fagområdene det har, til du har godtatt de nye.
  take_professions: Godta fagområdene
  refuse_professions: Avvis fagområdene
  search: 'Søk i alle foretak: navn eller organisasjonsnummer'
  only_warned: Vis bare foretak registeret varsler om
  contact: E-post for spørsmål om foretaket
  branch_of: Underenhet av {name}
  similar: Kan være det samme foretaket
  similar_words: Sammenlign før du bestemmer deg.
  alike:
    name: Likt navn
    address: Samme adresse
    main_unit: Samme hovedenhet
  merged_into: Gå til foretaket som overtok
  suspend: Sperr for innsending
  suspend_words: Foretaket kan fortsatt logge inn og lese. Det får begrunnelsen på e-post.
  lift: Opphev sperringen
  lift_words: Foretaket kan sende inn igjen og får beskjed på e-post.
  merge: Slå sammen med et annet foretak
  merge_words: Brukere, rettigheter og løpende saker flyttes fra {firm} til foretaket du velger. Det kan ikke angres.
  merge_into: Foretaket som skal stå igjen

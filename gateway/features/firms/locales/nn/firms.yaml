# Firm search and selection, and the text that tells private individuals where to go instead.
private:
  heading: Er du privatperson?
  words: Portalen er for føretak. Skjema for privatpersonar finn du hos {utility}.
  forms: Skjema for privatpersonar
find:
  open_for: Opne Entreprenørportalen for {firm}
front:
  opens: Portalen opnar for innsending {when}.
enrol:
  since: Sidan {day} loggar alle inn i to steg.
firm:
  status:
    merged: Slått saman
acting:
  login_for: Du loggar inn for {firm} hos {utility}.
  switch: Byt føretak
  switch_words: Du handlar no for {now}. Vil du i staden handle for {firm} hos {utility}?
  nobody: ingen
  act_for: Byt til {firm}
  stay: Bli der eg er
  not_in: Du er ikkje brukar i {firm}.
  ask_admin: Be ein brukaradministrator i føretaket om å leggje deg til.
timeline:
  firm_merged: Føretaket blei slått saman med eit anna
  firm_renamed: Føretaket skifta namn
refusal:
  SameFirm: Eit føretak kan ikkje slåast saman med seg sjølv.
firms:
  new_name: Nytt namn
  new_name_words: Føretaket held på det gamle namnet til du har godteke det nye.
  take_name: Godta namnet
  refuse_name: Avvis namnet
  new_professions: Nye fagområde
  new_professions_words: Føretaket held på fagområda det har, til du har godteke dei nye.
  take_professions: Godta fagområda
  refuse_professions: Avvis fagområda
  search: 'Søk i alle føretak: namn eller organisasjonsnummer'
  only_warned: Vis berre føretak registeret varslar om
  contact: E-post for spørsmål om føretaket
  branch_of: Undereining av {name}
  similar: Kan vere det same føretaket
  similar_words: Samanlikn før du bestemmer deg.
  alike:
    name: Likt namn
    address: Same adresse
    main_unit: Same hovudeining
  merged_into: Gå til føretaket som tok over
  suspend: Sperr for innsending
  suspend_words: Føretaket kan framleis logge inn og lese. Det får grunngivinga på e-post.
  lift: Opphev sperringa
  lift_words: Føretaket kan sende inn igjen og får melding på e-post.
  merge: Slå saman med eit anna føretak
  merge_words: Brukarar, rettar og løpande saker blir flytta frå {firm} til føretaket du vel. Det kan ikkje angrast.
  merge_into: Føretaket som skal stå igjen

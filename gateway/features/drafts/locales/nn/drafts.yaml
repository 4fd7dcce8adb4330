draft:
  behind: '{name} har lagra i dette steget. Sjå endringane før du skriv vidare.'
  usual_types: Vanlegast hos dykk
  see_changes: Sjå endringane
  versions: Tidlegare versjonar av utkastet
  versions_words: Alt som er skrive i utkastet, kan hentast fram att til det er sendt inn. Filer som er fjerna, er sletta.
  delete: Slett utkastet
  delete_words: Alle svar og filer i utkastet blir sletta for heile føretaket. Det kan ikkje angrast.
  delete_now: Ja, slett utkastet
  no_versions: Ingenting er lagra enno.
  stands_now: Slik utkastet er no
  restore: Hent tilbake
  also_writing: '{name} lagra i utkastet {when}. De kan skrive begge to: ingen skriv over den andre utan å bli spurd.'
  copied: Kopi av {case}
  copied_words: Dei tekniske svara er med.
  dropped: Dette vart ikkje med
  prefilled: Nokre felt er fylte inn med det vi veit frå før. Sjå over dei.
  follows_on: Byggjer på
  duplicate_own: 'De har alt ei open sak av denne typen på eigedomen:'
  duplicate_other: Vassverket har alt ei open sak av denne typen på eigedomen, frå eit anna føretak.
  both_wrote: De har skrive i dei same felta
  both_wrote_words: Vel kva svar som skal stå. Alt anna er lagra.
  mine: Mitt svar
  theirs: '{name}, lagra {when}'
  keep_chosen: Lagre det valde
  last_saved: '{name} lagra {when}'
  again: Lag ei lik sak
  again_words: De får eit nytt utkast med dei tekniske svara. Kunde, målarar, referansar og vedlegg blir ikkje med.
  copy: Kopier til nytt utkast
  reason:
    customer: Gjeld førre kunde
    meter: Gjeld førre målar
    this_job: Gjeld førre sak
    gone: Spørsmålet finst ikkje lenger
    does_not_fit: Svaret passar ikkje lenger
    attachment: Vedlegg må leggjast ved på nytt
    date_passed: Datoen har passert
  same_property: Gjeld den nye saka også {place}?
  change_known: "Fylt ut frå før. Trykk for å endre."
sorter:
  choose: Vel alle filene
  help: Eller dra dei hit. Vi føreslår kvar filene høyrer heime.
  check: Sjekk at kvar fil har rett vedleggstype.
  field_of: Vedleggstype for {name}
  attach: Legg ved filene
  unsorted: 'Ikkje teken med: vel vedleggstype, eller fjern fila.'
  done: Filene står under kvar sin vedleggstype nedanfor.
  left_out: Desse filene vart ikkje lagde ved
  left_out_help: Skal dei vere med, må de velje dei på nytt i skjemaet.
  dismiss: Dei skal ikkje vere med
refusal:
  NoSuchVersion: Vi finn ikkje versjonen.
timeline:
  expire: Utkastet vart sletta fordi ingen skreiv i det
name_lookup:
  none: Nummeret finst ikkje i Einingsregisteret. Sjekk det, eller skriv namnet sjølv.
  unavailable: Einingsregisteret svarer ikkje. Skriv namnet sjølv.

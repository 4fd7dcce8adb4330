draft:
  behind: '{name} har lagra i dette steget. Sjå endringane før du skriv vidare.'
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
  copied_words: Sjå over svara før de sender inn.
  dropped: 'Dette vart ikkje med:'
  prefilled: Nokre felt er fylte inn med det de svara sist. Sjå over dei.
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
  again_words: De får eit nytt utkast med svara frå denne saka. Vedlegg blir ikkje med.
  copy: Kopier til nytt utkast
  reason:
    gone: spørsmålet finst ikkje lenger
    does_not_fit: svaret passar ikkje lenger
    attachment: vedlegg må leggjast ved på nytt
    date_passed: datoen har passert
refusal:
  NoSuchVersion: Vi finn ikkje versjonen.
timeline:
  expire: Utkastet vart sletta fordi ingen skreiv i det

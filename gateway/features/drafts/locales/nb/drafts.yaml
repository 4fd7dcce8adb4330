draft:
  behind: '{name} har lagret i dette steget. Se endringene før du skriver videre.'
  see_changes: Se endringene
  versions: Tidligere versjoner av utkastet
  versions_words: Alt som er skrevet i utkastet, kan hentes fram igjen til det er sendt inn. Filer som er fjernet, er slettet.
  delete: Slett utkastet
  delete_words: Alle svar og filer i utkastet slettes for hele foretaket. Det kan ikke angres.
  delete_now: Ja, slett utkastet
  no_versions: Ingenting er lagret ennå.
  stands_now: Slik utkastet er nå
  restore: Hent tilbake
  also_writing: '{name} lagret i utkastet {when}. Dere kan skrive begge to: ingen overskriver den andre uten å bli spurt.'
  copied: Kopi av {case}
  copied_words: Se over svarene før dere sender inn.
  dropped: 'Dette ble ikke med:'
  prefilled: Noen felt er fylt inn med det dere svarte sist. Se over dem.
  follows_on: Bygger på
  duplicate_own: 'Dere har allerede en åpen sak av denne typen på eiendommen:'
  duplicate_other: Vannverket har allerede en åpen sak av denne typen på eiendommen, fra et annet foretak.
  both_wrote: Dere har skrevet i de samme feltene
  both_wrote_words: Velg hvilket svar som skal stå. Alt annet er lagret.
  mine: Mitt svar
  theirs: '{name}, lagret {when}'
  keep_chosen: Lagre det valgte
  last_saved: '{name} lagret {when}'
  again: Lag en lik sak
  again_words: Dere får et nytt utkast med svarene fra denne saken. Vedlegg blir ikke med.
  copy: Kopier til nytt utkast
  reason:
    gone: spørsmålet finnes ikke lenger
    does_not_fit: svaret passer ikke lenger
    attachment: vedlegg legges ved på nytt
    date_passed: datoen har passert
refusal:
  NoSuchVersion: Vi finner ikke versjonen.
timeline:
  expire: Utkastet ble slettet fordi ingen skrev i det

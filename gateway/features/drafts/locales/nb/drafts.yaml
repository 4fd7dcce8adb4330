draft:
  behind: '{name} har lagret i dette steget. Se endringene før du skriver videre.'
  usual_types: Vanligst hos dere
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
  copied_words: De tekniske svarene er med.
  dropped: Dette ble ikke med
  prefilled: Noen felt er fylt inn med det vi vet fra før. Se over dem.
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
  again_words: Dere får et nytt utkast med de tekniske svarene. Kunde, målere, referanser og vedlegg blir ikke med.
  copy: Kopier til nytt utkast
  reason:
    customer: Gjelder forrige kunde
    meter: Gjelder forrige måler
    this_job: Gjelder forrige sak
    gone: Spørsmålet finnes ikke lenger
    does_not_fit: Svaret passer ikke lenger
    attachment: Vedlegg legges ved på nytt
    date_passed: Datoen har passert
  same_property: Gjelder den nye saken også {place}?
  change_known: "Fylt ut fra før. Trykk for å endre."
sorter:
  choose: Velg alle filene
  help: Eller dra dem hit. Vi foreslår hvor hver fil hører hjemme.
  check: Sjekk at hver fil har riktig vedleggstype.
  field_of: Vedleggstype for {name}
  attach: Legg ved filene
  unsorted: 'Ikke tatt med: velg vedleggstype, eller fjern filen.'
  done: Filene står under hver sin vedleggstype nedenfor.
  left_out: Disse filene ble ikke lagt ved
  left_out_help: Skal de være med, må dere velge dem på nytt i skjemaet.
  dismiss: De skal ikke være med
refusal:
  NoSuchVersion: Vi finner ikke versjonen.
timeline:
  expire: Utkastet ble slettet fordi ingen skrev i det
name_lookup:
  none: Nummeret finnes ikke i Enhetsregisteret. Sjekk det, eller skriv navnet selv.
  unavailable: Enhetsregisteret svarer ikke. Skriv navnet selv.

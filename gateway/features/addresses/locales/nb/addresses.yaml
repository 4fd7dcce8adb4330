address:
  label: Adresse eller gnr./bnr.
  help: For eksempel Storgata 7 A eller 164/123.
  look_up: Søk opp adressen
  manual: Skriv gnr. og bnr.
  change: Endre
  suggestions: Forslag
  suggested: 'Antall forslag: {number}.'
  asking: Søker hos Kartverket …
  away: Adressesøket svarer ikke nå. Skriv gnr. og bnr., eller prøv igjen.
  none: Ingen adresse passer. Sjekk stavemåten, eller skriv numrene selv.
  none_near: Vi fant ingen adresse i nærheten. Skriv adressen eller numrene.
  nothing_asked: Skriv en adresse eller gnr./bnr., og søk igjen.
  found: 'Velg riktig treff:'
  more: Flere treff finnes. Skriv mer av adressen.
  choose: Velg en adresse fra forslagene, eller skriv numrene selv.
  chosen: 'Valgt:'
  nearest: Nærmeste adresse, {metres} m unna. Sjekk at den stemmer.
  no_address: Ingen adresse funnet
  unserved: Utenfor vårt område
  outside: '{place} ligger i {municipality} kommune, som {utility} ikke dekker. Sjekk adressen, eller kontakt vannverket der.'
field:
  address_query_incomplete: Oppgi ord å søke etter, et helt gårds- og bruksnummer, eller et punkt.
  outside_area: Eiendommen ligger i en kommune som vi ikke dekker (kommunenummer {kommunenr}). Sjekk adressen, eller kontakt vannverket der.

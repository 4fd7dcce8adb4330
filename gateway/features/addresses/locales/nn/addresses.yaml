address:
  label: Adresse eller gnr./bnr.
  help: Til dømes Storgata 7 A eller 164/123.
  look_up: Søk opp adressa
  manual: Skriv gnr. og bnr.
  change: Endre
  suggestions: Forslag
  suggested: 'Tal på forslag: {number}.'
  asking: Søkjer hos Kartverket …
  away: Adressesøket svarar ikkje no. Skriv gnr. og bnr., eller prøv igjen.
  none: Inga adresse passar. Sjekk stavemåten, eller skriv nummera sjølv.
  none_near: Vi fann inga adresse i nærleiken. Skriv adressa eller nummera.
  nothing_asked: Skriv ei adresse eller gnr./bnr., og søk på nytt.
  found: 'Vel rett treff:'
  more: Det finst fleire treff. Skriv meir av adressa.
  choose: Vel ei adresse frå forslaga, eller skriv nummera sjølv.
  chosen: 'Vald:'
  nearest: Næraste adresse, {metres} m unna. Sjekk at ho stemmer.
  no_address: Fann inga adresse
  unserved: Utanfor området vårt
  outside: '{place} ligg i {municipality} kommune, som {utility} ikkje dekkjer. Sjekk adressa, eller kontakt vassverket der.'
field:
  address_query_incomplete: Oppgi ord å søkje etter, eit heilt gards- og bruksnummer, eller eit punkt.
  outside_area: Eigedomen ligg i ein kommune som vi ikkje dekkjer (kommunenummer {kommunenr}). Sjekk adressa, eller kontakt vassverket der.

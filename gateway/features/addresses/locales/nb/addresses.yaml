address:
  look_up: Søk opp adressen
  help: Skriv gateadressen og søk. Da fyller vi inn kommunenummer, gårdsnummer og bruksnummer. Har dere bare numrene, finner søket adressen.
  asking: Søker hos Kartverket …
  away: Adressesøket hos Kartverket svarer ikke nå. Skriv eiendommen inn selv.
  none: Ingen adresse passer. Prøv med færre ord, eller skriv eiendommen inn selv.
  nothing_asked: Skriv en adresse, eller kommunenummer, gårdsnummer og bruksnummer, og søk igjen.
  found: 'Velg riktig treff:'
  more: Flere treff finnes. Skriv mer av adressen.
  filled: Fylt inn fra Kartverket
  emptied: Adressen er endret, og numrene hørte til den forrige. Søk opp adressen på nytt, eller skriv numrene selv.
field:
  address_query_incomplete: Oppgi ord å søke etter, et helt gårds- og bruksnummer, eller et punkt.

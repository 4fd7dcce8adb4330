address:
  look_up: Søk opp adressa
  help: Skriv gateadressa og søk. Då fyller vi inn kommunenummer, gardsnummer og bruksnummer. Har de berre nummera, finn søket adressa.
  asking: Søkjer hos Kartverket …
  away: Adressesøket hos Kartverket svarar ikkje no. Skriv eigedomen inn sjølve.
  none: Inga adresse passar. Prøv med færre ord, eller skriv eigedomen inn sjølve.
  nothing_asked: Skriv ei adresse, eller kommunenummer, gardsnummer og bruksnummer, og søk på nytt.
  found: 'Vel rett treff:'
  more: Det finst fleire treff. Skriv meir av adressa.
  filled: Fylt inn frå Kartverket
  emptied: Adressa er endra, og nummera høyrde til den førre. Søk opp adressa på nytt, eller skriv nummera sjølve.
field:
  address_query_incomplete: Oppgi ord å søkje etter, eit heilt gards- og bruksnummer, eller eit punkt.

help:
  title: Hjelp
  this_page: Hjelp til denne siden
  ask: Hva lurer du på?
  ask_help: "Spør med dine egne ord, for eksempel «hvordan svarer jeg på mangelbrev»."
  hits: 'Svar på «{asked}»'
  no_hits: 'Vi fant ikke noe om «{asked}»'
  no_hits_words: Prøv med andre ord, eller se etter i oversikten.
  all: Se alt i hjelpen
  not_found: Fant du ikke svaret?
  tell: Si fra til oss
  noted: Takk. Vi ser om vi kan skrive et svar.
  pdf: Last ned som PDF
  printed:
    contractor: Hjelp til Entreprenørportalen
    operator: Hjelp til Operatørportalen
  browsers: Portalen virker i nye utgaver av Chrome, Edge, Firefox og Safari, på mobil og datamaskin.
accessibility:
  title: Tilgjengelighet
privacy:
  title: Personvern

help:
  title: Hjelp
  this_page: Hjelp til denne sida
  ask: Kva lurer du på?
  ask_help: "Spør med dine eigne ord, til dømes «korleis svarer eg på mangelbrev»."
  hits: 'Svar på «{asked}»'
  no_hits: 'Vi fann ikkje noko om «{asked}»'
  no_hits_words: Prøv med andre ord, eller sjå etter i oversikta.
  all: Sjå alt i hjelpa
  not_found: Fann du ikkje svaret?
  tell: Sei frå til oss
  noted: Takk. Vi ser om vi kan skrive eit svar.
  pdf: Last ned som PDF
  printed:
    contractor: Hjelp til Entreprenørportalen
    operator: Hjelp til Operatørportalen
  browsers: Portalen verkar i nye utgåver av Chrome, Edge, Firefox og Safari, på mobil og datamaskin.
accessibility:
  title: Tilgjenge
privacy:
  title: Personvern

legal:
  title: Personvern og tilgjengelighet
  lead: Det dere skriver her, vises for alle på disse sidene.
  accessibility_url: Lenke til tilgjengelighetserklæringen
  accessibility_help: Erklæringen lager dere på uustatus.no.
  declaration: Les tilgjengelighetserklæringen vår
  controller: Behandlingsansvarlig
  controller_help: Navn og adresse til kommunen eller selskapet.
  officer: Personvernombud
  officer_email: E-post til personvernombudet
  processors: Databehandlere
  processors_help: Før opp leverandørene av drift, SMS og telefon, e-post og fillager. Lagre for å få flere rader. Tøm en rad for å fjerne den.
  processor: Databehandler {number}
  name: Navn
  purpose: Oppgave
  country: Land
  unavailable: Vi får ikke hentet behandlingsansvarlig, personvernombud og databehandlere nå. Prøv igjen om litt.
ready:
  point:
    privacy: Personvern
    accessibility: Tilgjengelighetserklæring
  help:
    privacy: Oppgi behandlingsansvarlig, e-post til personvernombudet og minst én databehandler.
    accessibility: Lag erklæringen på uustatus.no, og legg inn lenken.
trail:
  did:
    legal_notices_set: Endret sidene om personvern og tilgjengelighet

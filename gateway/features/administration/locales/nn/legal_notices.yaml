legal:
  title: Personvern og tilgjenge
  lead: Det de skriv her, blir vist for alle på desse sidene.
  accessibility_url: Lenkje til tilgjengeerklæringa
  accessibility_help: Erklæringa lagar de på uustatus.no.
  declaration: Les tilgjengeerklæringa vår
  controller: Behandlingsansvarleg
  controller_help: Namn og adresse til kommunen eller selskapet.
  officer: Personvernombod
  officer_email: E-post til personvernombodet
  processors: Databehandlarar
  processors_help: Før opp leverandørane av drift, SMS og telefon, e-post og fillager. Lagre for å få fleire rader. Tøm ei rad for å fjerne henne.
  processor: Databehandlar {number}
  name: Namn
  purpose: Oppgåve
  country: Land
  unavailable: Vi får ikkje henta behandlingsansvarleg, personvernombod og databehandlarar no. Prøv igjen om litt.
ready:
  point:
    privacy: Personvern
    accessibility: Tilgjengeerklæring
  help:
    privacy: Oppgi behandlingsansvarleg, e-post til personvernombodet og minst éin databehandlar.
    accessibility: Lag erklæringa på uustatus.no, og legg inn lenkja.
trail:
  did:
    legal_notices_set: Endra sidene om personvern og tilgjenge

two_steps:
  title: Innlogging i to steg
  lead: Datoen og forklaringa blir viste ved innlogging og når nokon registrerer mobil.
  always: Alle må alltid logge inn i to steg. Datoen endrar ikkje det, han fortel berre når de innfører det.
  since: Blir innført frå
  since_help: Blir vist på innloggingssida fram til denne dagen. La feltet stå tomt om de ikkje vil vise nokon dato.
  why_help: Skriv kvifor de krev to steg. Bokmål må fyllast ut når eit anna språk er det. Er alle tomme, blir portalen sin eigen tekst vist.
  save: Lagre
  change: Endre
  told_from: Blir innført frå {day}
  no_day: Ingen dato er vald
  ahead: Frå {day} loggar alle inn i to steg
  ahead_words: Har du ikkje registrert mobilnummer, blir du beden om det når du loggar inn. Gjer det gjerne no.
refusal:
  ExplanationMissing: Skriv forklaringa på bokmål òg.
trail:
  did:
    two_factor_policy_set: Sette frå når og kvifor to steg

two_steps:
  title: Innlogging i to trinn
  lead: Datoen og forklaringen vises ved innlogging og når noen registrerer mobil.
  always: Alle må alltid logge inn i to trinn. Datoen endrer ikke det, den forteller bare når dere innfører det.
  since: Innføres fra
  since_help: Vises på innloggingssiden fram til denne dagen. La feltet stå tomt hvis dere ikke vil vise noen dato.
  why_help: Skriv hvorfor dere krever to trinn. Bokmål må fylles ut når et annet språk er det. Er alle tomme, vises portalens egen tekst.
  save: Lagre
  change: Endre
  told_from: Innføres fra {day}
  no_day: Ingen dato er valgt
  ahead: Fra {day} logger alle inn i to trinn
  ahead_words: Har du ikke registrert mobilnummer, blir du bedt om det når du logger inn. Gjør det gjerne nå.
refusal:
  ExplanationMissing: Skriv forklaringen på bokmål også.
trail:
  did:
    two_factor_policy_set: Satte fra når og hvorfor to trinn

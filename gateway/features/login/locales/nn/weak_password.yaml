refusal_why:
  WeakPassword:
    short: Bruk minst {least} teikn. Det blir ofte lettast å hugse nokre ord etter kvarandre.
    long: Bruk høgst {most} teikn.
    common: Dette passordet blir brukt av mange, eller har for få ulike teikn. Vel eit anna.
    personal: Passordet kan ikkje innehalde namnet ditt eller e-postadressa di.

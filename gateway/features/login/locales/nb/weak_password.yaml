refusal_why:
  WeakPassword:
    short: Bruk minst {least} tegn. Det blir ofte lettest å huske noen ord etter hverandre.
    long: Bruk høyst {most} tegn.
    common: Dette passordet brukes av mange, eller har for få ulike tegn. Velg et annet.
    personal: Passordet kan ikke inneholde navnet ditt eller e-postadressen din.

sms: "{utility} har ikke godkjent registreringen av foretaket deres. Begrunnelsen står i e-posten."
email:
  subject: Registreringen av foretaket er ikke godkjent
  body: |
    Hei!

    {utility} har ikke godkjent registreringen av {firm} (organisasjonsnummer {orgnr}).

    Begrunnelse: {reason}

    Mener dere at dette er feil, ta kontakt med {utility}.

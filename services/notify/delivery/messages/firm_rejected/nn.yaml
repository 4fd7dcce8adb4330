sms: "{utility} har ikkje godkjent registreringa av føretaket dykkar. Grunngivinga står i e-posten."
email:
  subject: Registreringa av føretaket er ikkje godkjend
  body: |
    Hei!

    {utility} har ikkje godkjent registreringa av {firm} (organisasjonsnummer {orgnr}).

    Grunngiving: {reason}

    Meiner de at dette er feil, ta kontakt med {utility}.

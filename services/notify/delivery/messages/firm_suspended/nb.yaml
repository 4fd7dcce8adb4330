email:
  subject: Foretaket er sperret for innsending
  body: |
    Hei!

    {utility} har sperret {firm} (organisasjonsnummer {orgnr}) for innsending. Dere kan fortsatt logge inn, lese sakene deres og svare på mangelbrev.

    Begrunnelse: {reason}

    Mener dere at dette er feil, ta kontakt med {utility}.

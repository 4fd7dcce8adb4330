email:
  subject: Foretaket kan sende inn igjen
  body: |
    Hei!

    {utility} har opphevet sperringen av {firm} (organisasjonsnummer {orgnr}). Dere kan sende inn igjen.
  action: Åpne portalen

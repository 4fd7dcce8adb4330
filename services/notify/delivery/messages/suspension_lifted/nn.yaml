email:
  subject: Føretaket kan sende inn igjen
  body: |
    Hei!

    {utility} har oppheva sperringa av {firm} (organisasjonsnummer {orgnr}). De kan sende inn igjen.
  action: Opne portalen

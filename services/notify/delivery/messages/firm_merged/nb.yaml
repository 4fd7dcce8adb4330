email:
  subject: To foretak er slått sammen
  body: |
    Hei!

    {utility} har slått sammen {gone} (organisasjonsnummer {gone_orgnr}) med {firm} (organisasjonsnummer {orgnr}). Brukerne og de løpende sakene følger med.

    Mener dere at dette er feil, ta kontakt med {utility}.

email:
  subject: To føretak er slått saman
  body: |
    Hei!

    {utility} har slått saman {gone} (organisasjonsnummer {gone_orgnr}) med {firm} (organisasjonsnummer {orgnr}). Brukarane og dei løpande sakene følgjer med.

    Meiner de at dette er feil, ta kontakt med {utility}.

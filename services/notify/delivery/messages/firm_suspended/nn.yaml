email:
  subject: Føretaket er sperra for innsending
  body: |
    Hei!

    {utility} har sperra {firm} (organisasjonsnummer {orgnr}) for innsending. De kan framleis logge inn, lese sakene dykkar og svare på mangelbrev.

    Grunngiving: {reason}

    Meiner de at dette er feil, ta kontakt med {utility}.

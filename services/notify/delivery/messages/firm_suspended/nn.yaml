email:
  subject: Føretaket er sperra for innsending
  body: |
    Hei!

    {utility} har sperra {firm} (organisasjonsnummer {orgnr}) for innsending. De kan framleis logge inn og lese sakene dykkar.

    Grunngiving: {reason}

    Meiner de at dette er feil, ta kontakt med {utility}.

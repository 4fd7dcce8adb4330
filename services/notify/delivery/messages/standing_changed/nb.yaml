email:
  subject: Tilgangen din er endret
  body: |
    Hei!

    {what}

    Det skjedde {at}. Er dette feil, kan du ta kontakt med administratoren eller med {utility}.

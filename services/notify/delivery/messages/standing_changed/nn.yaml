email:
  subject: Tilgangen din er endra
  body: |
    Hei!

    {what}

    Det skjedde {at}. Er dette feil, kan du ta kontakt med administratoren eller med {utility}.

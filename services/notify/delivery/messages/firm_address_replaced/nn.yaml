email:
  subject: Føretaket har fått ny e-postadresse
  body: |
    Hei!

    {firm} har bytt ut denne e-postadressa med {address} hos {utility}.

    Er det feil, må brukaradministratoren dykkar rette adressa, eller de må kontakte oss.
  action: Sjå opplysningane om føretaket

email:
  subject: Føretaket har fått ny e-postadresse
  body: |
    Hei!

    {firm} har bytt ut ei e-postadresse med {address} hos {utility}. Det skjer også når adressa høyrde til ein brukar som er sperra eller har slutta.

    Er det feil, må brukaradministratoren dykkar rette adressa, eller de må kontakte oss.
  action: Sjå opplysningane om føretaket

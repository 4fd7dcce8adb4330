email:
  subject: Foretaket har fått ny e-postadresse
  body: |
    Hei!

    {firm} har byttet ut en e-postadresse med {address} hos {utility}. Det skjer også når adressen tilhørte en bruker som er sperret eller har sluttet.

    Er det feil, må brukeradministratoren deres rette adressen, eller dere må kontakte oss.
  action: Se opplysningene om foretaket

email:
  subject: Foretaket har fått ny e-postadresse
  body: |
    Hei!

    {firm} har byttet ut denne e-postadressen med {address} hos {utility}.

    Er det feil, må brukeradministratoren deres rette adressen, eller dere må kontakte oss.
  action: Se opplysningene om foretaket

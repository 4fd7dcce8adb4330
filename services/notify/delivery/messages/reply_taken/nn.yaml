email:
  subject: Svaret ditt er lagt på saka
  body: |
    Hei!

    Svaret du sende på e-post, står no som ein beskjed på saka. Er det vedlegg, blir dei kontrollerte først.

    Var det ikkje du som skreiv, så gi oss beskjed med ein gong.
  action: Sjå saka

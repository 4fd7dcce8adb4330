email:
  subject: Svaret ditt er lagt på saken
  body: |
    Hei!

    Svaret du sendte på e-post, står nå som en beskjed på saken. Er det vedlegg, blir de kontrollert først.

    Var det ikke du som skrev, så gi oss beskjed med en gang.
  action: Se saken

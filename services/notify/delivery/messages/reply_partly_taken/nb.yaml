email:
  subject: Svaret ditt er lagt på saken, men ikke alt kom med
  body: |
    Hei!

    Svaret du sendte på e-post, står nå som en beskjed på saken. Dette kom ikke med i beskjeden, og finnes bare i den opprinnelige e-posten, som er lagt ved den:

    {left_out}

    En beskjed har plass til 4 000 tegn og 19 vedlegg, og tomme filer tas ikke imot. Send resten i portalen.

    Var det ikke du som skrev, så gi oss beskjed med en gang.
  action: Se saken

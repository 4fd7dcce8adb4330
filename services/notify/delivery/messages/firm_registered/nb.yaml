email:
  subject: Vi har mottatt registreringen av foretaket
  body: |
    Hei!

    {firm} (organisasjonsnummer {orgnr}) er registrert i Entreprenørportalen. {utility} kontrollerer nå opplysningene. Dere får en e-post når foretaket er godkjent.

    Dere trenger ikke gjøre noe mer nå.

email:
  subject: Vi har mottatt registreringen av foretaket
  body: |
    Hei!

    {firm} (organisasjonsnummer {orgnr}) er registrert i Entreprenørportalen. {utility} kontrollerer nå opplysningene. Vi regner med å svare innen {day}, på e-post.

    Dere trenger ikke gjøre noe mer nå.

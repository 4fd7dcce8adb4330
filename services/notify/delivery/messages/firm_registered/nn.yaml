email:
  subject: Vi har motteke registreringa av føretaket
  body: |
    Hei!

    {firm} (organisasjonsnummer {orgnr}) er registrert i Entreprenørportalen. {utility} kontrollerer no opplysningane. Vi reknar med å svare innan {day}, på e-post.

    De treng ikkje gjere noko meir no.

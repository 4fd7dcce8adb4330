email:
  subject: Vi har motteke registreringa av føretaket
  body: |
    Hei!

    {firm} (organisasjonsnummer {orgnr}) er registrert i Entreprenørportalen. {utility} kontrollerer no opplysningane. De får ein e-post når føretaket er godkjent.

    De treng ikkje gjere noko meir no.

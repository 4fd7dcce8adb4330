email:
  subject: "Påmeldinga er endra: {title}"
  body: |
    Hei!

    Påmeldinga dykkar til {title} er endra. Tal på personar no: {count}.

    {when}
    {place}
  action: Sjå påmeldinga

email:
  subject: "Påmeld: {title}"
  body: |
    Hei!

    De er påmelde til {title}. Tal på personar: {count}.

    {when}
    {place}

    Blir de fleire eller færre, kan de endre påmeldinga sjølve.
  action: Sjå programmet og påmeldinga

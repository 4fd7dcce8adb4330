email:
  subject: "Påmeldt: {title}"
  body: |
    Hei!

    Dere er påmeldt til {title}. Antall: {count}.

    {when}
    {place}

    Blir det flere eller færre, kan dere endre påmeldingen selv.
  action: Se programmet og påmeldingen

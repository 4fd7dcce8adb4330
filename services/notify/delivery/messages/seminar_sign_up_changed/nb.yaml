email:
  subject: "Påmeldingen er endret: {title}"
  body: |
    Hei!

    Påmeldingen deres til {title} er endret. Antall nå: {count}.

    {when}
    {place}
  action: Se påmeldingen

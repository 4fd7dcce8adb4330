email:
  subject: "Avbud: {title}"
  body: |
    Hei!

    Dere er meldt av {title}. Andre får plassene.

    {when}
    {place}

    Vil dere komme likevel, kan dere melde dere på igjen.
  action: Se fagdagen

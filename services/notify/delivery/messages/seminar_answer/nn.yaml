email:
  subject: "Svar frå oss: {title}"
  body: |
    Hei!

    De skreiv til oss om {title}:

    {question}

    Svaret vårt:

    {note}
  action: Sjå fagdagen

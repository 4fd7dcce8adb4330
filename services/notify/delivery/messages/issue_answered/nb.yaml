email:
  subject: Svar på feilmeldingen din
  body: |
    Hei!

    {what}

    {note}

    Dette skrev du til oss:

    {question}
  action: Se status for portalen

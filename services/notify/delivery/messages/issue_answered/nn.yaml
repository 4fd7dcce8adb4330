email:
  subject: Svar på feilmeldinga di
  body: |
    Hei!

    {what}

    {note}

    Dette skreiv du til oss:

    {question}
  action: Sjå status for portalen

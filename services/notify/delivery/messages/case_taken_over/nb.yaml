email:
  subject: Dere har overtatt sak {number}
  body: |
    Hei!

    {utility} har flyttet sak {number} ({type}, {place}) fra {former} til dere.

    Begrunnelse: {reason}

    {pending}

    Åpne saken, og velg hvem som skal være kontaktperson hos dere.
  action: Åpne saken

email:
  subject: Dere er knyttet til sak {number}
  body: |
    Hei!

    {utility} har knyttet dere til sak {number} ({type}, {place}). Søknaden kom utenom portalen, og nå er saken deres.

    Begrunnelse: {reason}

    {pending}

    Åpne saken, og velg hvem som skal være kontaktperson hos dere.
  action: Åpne saken

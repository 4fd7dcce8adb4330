email:
  subject: De er knytte til sak {number}
  body: |
    Hei!

    {utility} har knytt dykk til sak {number} ({type}, {place}). Søknaden kom utanom portalen, og no er saka dykkar.

    Grunngiving: {reason}

    {pending}

    Opne saka, og vel kven som skal vere kontaktperson hos dykk.
  action: Opne saka

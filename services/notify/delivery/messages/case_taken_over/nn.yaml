email:
  subject: De har overteke sak {number}
  body: |
    Hei!

    {utility} har flytta sak {number} ({type}, {place}) frå {former} til dykk.

    Grunngiving: {reason}

    {pending}

    Opne saka, og vel kven som skal vere kontaktperson hos dykk.
  action: Opne saka

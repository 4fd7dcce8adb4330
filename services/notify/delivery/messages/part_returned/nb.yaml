sms: "Noe dere har levert i sak {number}, må rettes. Les hva, før dere fyller igjen: {link}"
email:
  subject: 'Noe må rettes i sak {number}'
  body: |
    Hei!

    {utility} har sett på noe dere har levert i sak {number} ({type}, {place}). Dette må rettes:

    {parts}

    Er grøften åpen, så vent med å fylle igjen.
  action: Rett dokumentasjonen

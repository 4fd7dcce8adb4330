sms: "Noko de har levert i sak {number}, må rettast. Les kva, før de fyller att: {link}"
email:
  subject: 'Noko må rettast i sak {number}'
  body: |
    Hei!

    {utility} har sett på noko de har levert i sak {number} ({type}, {place}). Dette må rettast:

    {parts}

    Er grøfta open, så vent med å fylle att.
  action: Rett dokumentasjonen

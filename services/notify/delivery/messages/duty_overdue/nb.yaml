sms: "Fristen er ute i sak {number}: {duty}. Gjør det nå, og svar her: {link}"
email:
  subject: 'Fristen er ute i sak {number}'
  body: |
    Hei!

    Dette følger av sak {number} ({type}, {place}):

    {duty}

    Fristen var {day}. Gjør det så snart dere kan, og svar i portalen når det er gjort. Er det gjort alt, holder det å svare.
  action: Åpne saken og svar

sms: "Fristen er ute i sak {number}: {duty}. Gjer det no, og svar her: {link}"
email:
  subject: 'Fristen er ute i sak {number}'
  body: |
    Hei!

    Dette følgjer av sak {number} ({type}, {place}):

    {duty}

    Fristen var {day}. Gjer det så snart de kan, og svar i portalen når det er gjort. Er det alt gjort, held det å svare.
  action: Opne saka og svar

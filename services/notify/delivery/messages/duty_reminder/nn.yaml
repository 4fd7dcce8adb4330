sms: "Påminning, sak {number}: {duty}. Frist {day}: {link}"
email:
  subject: 'Påminning: noko skal gjerast i sak {number}'
  body: |
    Hei!

    Dette følgjer av sak {number} ({type}, {place}):

    {duty}

    Fristen er {day}. Svar i portalen når det er gjort.
  action: Opne saka og svar

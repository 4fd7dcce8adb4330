sms: "Påminning, sak {number}: {duty}. Frist {day}: {link}"
email:
  subject: 'Påminning: noe skal gjøres i sak {number}'
  body: |
    Hei!

    Dette følger av sak {number} ({type}, {place}):

    {duty}

    Fristen er {day}. Svar i portalen når det er gjort.
  action: Åpne saken og svar

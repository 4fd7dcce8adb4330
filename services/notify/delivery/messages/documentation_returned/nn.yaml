sms: "Dokumentasjonen i sak {number} må rettast. Lever på nytt {due}: {link}"
email:
  subject: 'Dokumentasjonen i sak {number} må rettast'
  body: |
    Hei!

    {utility} har gått gjennom dokumentasjonen i sak {number} ({type}, {place}). Dette må rettast:

    {parts}

    Lever på nytt {due}.
  action: Rett dokumentasjonen

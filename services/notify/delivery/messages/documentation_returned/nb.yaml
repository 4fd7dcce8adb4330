sms: "Dokumentasjonen i sak {number} må rettes. Lever på nytt {due}: {link}"
email:
  subject: 'Dokumentasjonen i sak {number} må rettes'
  body: |
    Hei!

    {utility} har gått gjennom dokumentasjonen i sak {number} ({type}, {place}). Dette må rettes:

    {parts}

    Lever på nytt {due}.
  action: Rett dokumentasjonen

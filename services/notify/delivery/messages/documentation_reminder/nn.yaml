sms: "Påminning: {missing} i sak {number}. Lever resten {due}: {link}"
email:
  subject: 'Dokumentasjon manglar i sak {number}'
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) er meldt ferdig, men {missing}.

    Lever resten {due}.
  action: Lever dokumentasjonen

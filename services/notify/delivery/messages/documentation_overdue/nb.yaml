sms: "Fristen er ute i sak {number}, og {missing}. Lever nå: {link}"
email:
  subject: 'Fristen er ute i sak {number}'
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) er meldt ferdig, men {missing}.

    Fristen var {day}. Lever så snart dere kan.
  action: Lever dokumentasjonen

sms: "Et annet foretak ber om å overta sak {number}. Svar her: {link}"
email:
  subject: "Et annet foretak ber om å overta sak {number}"
  body: |
    Hei!

    {name} ber om å overta sak {number} ({type}, {place}). De skriver:

    {said}

    Saken flyttes bare hvis dere samtykker. Forespørselen går ut {day}.
  action: Svar på forespørselen

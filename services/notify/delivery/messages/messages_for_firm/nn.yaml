sms: "{utility} har skrive til dykk i sak {number}. Les og svar: {link}"
email:
  subject: Ny beskjed i sak {number}
  body: |
    Hei!

    {utility} har skrive til dykk i sak {number} ({type}, {place}). Beskjeden kan lesast og svarast på i portalen.
  action: Les beskjeden

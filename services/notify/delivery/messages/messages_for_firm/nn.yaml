sms: "{utility} har skrive til dykk i sak {number}. Les og svar: {link}"
email:
  subject: Ny melding i sak {number}
  body: |
    Hei!

    {utility} har skrive til dykk i sak {number} ({type}, {place}). Meldinga kan lesast og svarast på i portalen.
  action: Les meldinga

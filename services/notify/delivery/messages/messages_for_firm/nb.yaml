sms: "{utility} har skrevet til dere i sak {number}. Les og svar: {link}"
email:
  subject: Ny melding i sak {number}
  body: |
    Hei!

    {utility} har skrevet til dere i sak {number} ({type}, {place}). Meldingen leses og besvares i portalen.
  action: Les meldingen

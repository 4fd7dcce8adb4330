sms: "{utility} har skrevet til dere i sak {number}. Les og svar: {link}"
email:
  subject: Ny beskjed i sak {number}
  body: |
    Hei!

    {utility} har skrevet til dere i sak {number} ({type}, {place}). Beskjeden leses og besvares i portalen.
  action: Les beskjeden

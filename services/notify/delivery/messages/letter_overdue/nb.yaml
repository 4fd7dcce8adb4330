sms: "Fristen i sak {number} er ute. Uten svar {closes} kan {utility} avslutte saken: {link}"
email:
  subject: "Varsel: sak {number} kan bli avsluttet"
  body: |
    Hei!

    Svarfristen på mangelbrevet i sak {number} ({type}, {place}) var {due}, og vi har ikke fått svar på alt.

    Svar {closes}. Etter det kan {utility} avslutte saken uten å ta stilling til den. Da må dere sende inn en ny søknad.
  action: Svar på mangelbrevet

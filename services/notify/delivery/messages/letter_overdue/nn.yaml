sms: "Fristen i sak {number} er ute. Utan svar {closes} kan {utility} avslutte saka: {link}"
email:
  subject: "Varsel: sak {number} kan bli avslutta"
  body: |
    Hei!

    Svarfristen på mangelbrevet i sak {number} ({type}, {place}) var {due}, og vi har ikkje fått svar på alt.

    Svar {closes}. Etter det kan {utility} avslutte saka utan å ta stilling til ho. Då må de sende inn ein ny søknad.
  action: Svar på mangelbrevet

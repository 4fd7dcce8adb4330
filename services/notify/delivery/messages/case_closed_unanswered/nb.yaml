sms: "Sak {number} er avsluttet fordi vi ikke fikk svar på mangelbrevet. Les mer: {link} Hilsen {utility}"
email:
  subject: "Sak {number} er avsluttet uten svar"
  body: |
    Hei!

    {utility} har avsluttet sak {number} ({type}, {place}) fordi mangelbrevet ikke ble fulgt opp.

    Begrunnelse: {reason}

    Skal arbeidet behandles, må dere sende inn en ny søknad. På sakens side kan dere lage en ny søknad basert på denne.
  action: Åpne saken

sms: "Sak {number} er avslutta fordi vi ikkje fekk svar på mangelbrevet. Les meir: {link} Helsing {utility}"
email:
  subject: "Sak {number} er avslutta utan svar"
  body: |
    Hei!

    {utility} har avslutta sak {number} ({type}, {place}) fordi mangelbrevet ikkje vart følgt opp.

    Grunngjeving: {reason}

    Skal arbeidet handsamast, må de sende inn ein ny søknad. På sida til saka kan de lage ein ny søknad basert på denne.
  action: Opne saka

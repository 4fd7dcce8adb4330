sms: "Meldinga i sak {number} er teken til etterretning, og saka er avslutta. {link}"
email:
  subject: "Sak {number} er ferdig"
  body: |
    Hei!

    {utility} har teke meldinga til etterretning: sak {number} ({type}, {place}).

    Arbeidet er meldt ferdig, og vedlegga gjeld som dokumentasjon. Saka er avslutta. Takk for jobben!

    {duties}

    {reason}

    {completion_letter}
  action: Opne saka

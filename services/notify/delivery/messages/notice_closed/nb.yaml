sms: "Meldingen i sak {number} er tatt til etterretning, og saken er avsluttet. {link}"
email:
  subject: "Sak {number} er ferdig"
  body: |
    Hei!

    {utility} har tatt meldingen til etterretning: sak {number} ({type}, {place}).

    Arbeidet er meldt ferdig, og vedleggene gjelder som dokumentasjon. Saken er avsluttet. Takk for jobben!

    {duties}

    {reason}

    {completion_letter}
  action: Åpne saken

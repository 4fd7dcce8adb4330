email:
  subject: 'Sak {number} er ferdig'
  body: |
    Hei!

    Dokumentasjonen i sak {number} ({type}, {place}) er godkjent, og saken er avsluttet. Takk for jobben!

    {reason}

    {completion_letter}
  action: Åpne saken

email:
  subject: 'Sak {number} er ferdig'
  body: |
    Hei!

    Dokumentasjonen i sak {number} ({type}, {place}) er godkjent, og saken er avsluttet. Takk for jobben!

    {reason}
  action: Åpne saken

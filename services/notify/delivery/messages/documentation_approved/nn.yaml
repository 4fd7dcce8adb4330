email:
  subject: 'Sak {number} er ferdig'
  body: |
    Hei!

    Dokumentasjonen i sak {number} ({type}, {place}) er godkjend, og saka er avslutta. Takk for jobben!

    {reason}

    {completion_letter}
  action: Opne saka

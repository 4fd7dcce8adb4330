email:
  subject: "Sak {number} tek lengre tid"
  body: |
    Hei!

    {utility} treng meir tid til sak {number} ({type}, {place}).

    De får svar seinast {expected}.

    Årsak: {reason}
  action: Opne saka

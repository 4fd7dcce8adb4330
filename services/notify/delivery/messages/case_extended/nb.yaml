email:
  subject: "Sak {number} tar lengre tid"
  body: |
    Hei!

    {utility} trenger mer tid til sak {number} ({type}, {place}).

    Dere får svar senest {expected}.

    Årsak: {reason}
  action: Åpne saken

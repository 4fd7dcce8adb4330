email:
  subject: Et annet foretak skal søke på nytt for arbeidet i sak {number}
  body: |
    Hei!

    {firm} skal overta arbeidet i sak {number} ({type}, {place}). Hos {utility} krever det en ny søknad fra dem.

    Begrunnelse: {reason}

    Saken er fortsatt deres. Skal dere ikke ha mer med arbeidet å gjøre, kan dere trekke den.
  action: Åpne saken

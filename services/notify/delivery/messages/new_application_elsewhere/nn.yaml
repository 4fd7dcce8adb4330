email:
  subject: Eit anna føretak skal søkje på nytt for arbeidet i sak {number}
  body: |
    Hei!

    {firm} skal ta over arbeidet i sak {number} ({type}, {place}). Hos {utility} krev det ein ny søknad frå dei.

    Grunngiving: {reason}

    Saka er framleis dykkar. Skal de ikkje ha meir med arbeidet å gjere, kan de trekkje ho.
  action: Opne saka

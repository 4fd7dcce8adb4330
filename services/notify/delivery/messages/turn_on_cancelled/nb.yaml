email:
  subject: 'Vannet er fortsatt stengt: {kind} er avbestilt'
  body: |
    Hei!

    {firm} har avbestilt {order}. Vannet er fortsatt stengt, og ingen andre skal sette det på. Avtal med foretaket hvem som gjør det.

    {kind}
    {place}
    {window}
    Sak {number}

    {reason}
  action: Åpne bestillingen

email:
  subject: "Bestilling {order} er ikke besvart: {kind}, {window}"
  body: |
    Hei!

    {firm} venter på svar på bestillingen. {why}

    {kind}
    {place}
    Ønsket tid: {window}
    Sak {number}
  action: Åpne bestillingen

email:
  subject: "Bestilling {order} er ikkje svara på: {kind}, {window}"
  body: |
    Hei!

    {firm} ventar på svar på bestillinga. {why}

    {kind}
    {place}
    Ønskt tid: {window}
    Sak {number}
  action: Opne bestillinga

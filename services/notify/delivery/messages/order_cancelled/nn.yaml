email:
  subject: 'Avbestilt: {kind}, {window}'
  body: |
    Hei!

    De treng ikkje å kome. Bestilling {order} frå {firm} er avbestilt.

    {kind}
    {place}
    {window}
    Sak {number}

    {reason}
  action: Opne bestillinga

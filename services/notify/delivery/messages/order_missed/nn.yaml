email:
  subject: "Bestilling {order} treng ei ny tid"
  body: |
    Hei!

    Vi stadfesta ikkje bestillinga før tida var passert. Det seier vi oss leie for.

    {kind}
    {place}
    Ønskt tid var {window}
    Sak {number}

    Vel ei ny tid, eller avbestill. Er arbeidet likevel gjort, treng de ikkje gjere noko.
  action: Opne bestillinga

email:
  subject: "Bestilling {order} trenger en ny tid"
  body: |
    Hei!

    Vi bekreftet ikke bestillingen før tiden var passert. Det beklager vi.

    {kind}
    {place}
    Ønsket tid var {window}
    Sak {number}

    Velg en ny tid, eller avbestill. Er arbeidet likevel gjort, trenger dere ikke gjøre noe.
  action: Åpne bestillingen

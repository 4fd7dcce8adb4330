email:
  subject: 'Ny tid for bestilling {order}: {kind}, {window}'
  body: |
    Hei!

    {firm} har valgt en annen tid. Bekreft den, eller gi en ny.

    {kind}
    {place}
    {window}
    Sak {number}
  action: Åpne bestillingen

email:
  subject: 'Ny bestilling {order}: {kind}, {window}'
  body: |
    Hei!

    {firm} har sendt en bestilling.

    {kind}
    {place}
    {window}
    Sak {number}
  action: Åpne bestillingen

email:
  subject: 'Ny bestilling {order}: {kind}, {window}'
  body: |
    Hei!

    {firm} har sendt ei bestilling.

    {kind}
    {place}
    {window}
    Sak {number}
  action: Opne bestillinga

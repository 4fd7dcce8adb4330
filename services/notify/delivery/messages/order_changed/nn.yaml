email:
  subject: 'Ny tid for bestilling {order}: {kind}, {window}'
  body: |
    Hei!

    {firm} har valt ei anna tid. Stadfest ho, eller gi ei ny.

    {kind}
    {place}
    {window}
    Sak {number}
  action: Opne bestillinga

email:
  subject: 'Avbestilt: {kind}, {window}'
  body: |
    Hei!

    Dere trenger ikke å komme. Bestilling {order} fra {firm} er avbestilt.

    {kind}
    {place}
    {window}
    Sak {number}

    {reason}
  action: Åpne bestillingen

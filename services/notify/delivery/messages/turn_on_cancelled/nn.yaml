email:
  subject: 'Vatnet er framleis stengt: {kind} er avbestilt'
  body: |
    Hei!

    {firm} har avbestilt {order}. Vatnet er framleis stengt, og ingen andre skal setje det på. Avtal med føretaket kven som gjer det.

    {kind}
    {place}
    {window}
    Sak {number}

    {reason}
  action: Opne bestillinga

email:
  subject: Det nye namnet er ikkje godkjent
  body: |
    Hei!

    {utility} har ikkje godkjent namnet {wanted}. De heiter framleis {firm}.

    Grunngiving: {reason}

email:
  subject: Det nye navnet er ikke godkjent
  body: |
    Hei!

    {utility} har ikke godkjent navnet {wanted}. Dere heter fortsatt {firm}.

    Begrunnelse: {reason}

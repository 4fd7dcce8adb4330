email:
  subject: Sak {number} er flyttet til et annet foretak
  body: |
    Hei!

    {utility} har flyttet sak {number} ({type}, {place}) fra dere til {firm}.

    Begrunnelse: {reason}

    {pending}

    Dere kan fortsatt lese dokumentene dere selv har sendt inn. Er dette feil, ta kontakt med {utility}.
  action: Se saken slik den var

email:
  subject: Sak {number} er flytta til eit anna føretak
  body: |
    Hei!

    {utility} har flytta sak {number} ({type}, {place}) frå dykk til {firm}.

    Grunngiving: {reason}

    {pending}

    De kan framleis lese dokumenta de sjølve har sendt inn. Er dette feil, ta kontakt med {utility}.
  action: Sjå saka slik ho var

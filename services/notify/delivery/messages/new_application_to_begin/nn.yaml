email:
  subject: Eit utkast som tek over etter sak {number}, ventar på dykk
  body: |
    Hei!

    De skal ta over arbeidet i sak {number} ({type}, {place}) frå {former}. Hos {utility} krev det ein ny søknad. Vi har laga eit utkast med svara frå den gamle saka. Legg ved filene, sjå over og send inn.

    Grunngiving: {reason}
  action: Opne utkastet

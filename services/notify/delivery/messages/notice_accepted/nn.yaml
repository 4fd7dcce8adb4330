sms: "Meldinga i sak {number} er i orden. Sjå på saka kva de bestiller av oss før de startar. {link}"
email:
  subject: 'Meldinga i sak {number} er i orden'
  body: |
    Hei!

    {utility} har teke meldinga til etterretning: sak {number} ({type}, {place}).

    Treng de oss på det offentlege nettet, bestiller de det på saka før de startar. Meld frå der når de er ferdige.

    {reason}
  action: Opne saka

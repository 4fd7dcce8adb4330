sms: "Meldinga i sak {number} er teken til etterretning. Les saka før de startar. {link}"
email:
  subject: 'Meldinga i sak {number} er teken til etterretning'
  body: |
    Hei!

    {utility} har teke meldinga til etterretning: sak {number} ({type}, {place}).

    Treng de oss på det offentlege nettet, må det vere avtalt før de startar. Meld frå på saka når de er ferdige.

    {reason}
  action: Opne saka

sms: "Meldinga i sak {number} er teken til etterretning. Lever dokumentasjonen, og meld ferdig. {link}"
email:
  subject: "Meldinga i sak {number} er teken til etterretning"
  body: |
    Hei!

    {utility} har teke meldinga til etterretning: sak {number} ({type}, {place}).

    Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig, så kan vi avslutte saka.

    {reason}
  action: Opne saka

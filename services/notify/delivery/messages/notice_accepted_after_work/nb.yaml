sms: "Meldingen i sak {number} er tatt til etterretning. Lever dokumentasjonen, og meld ferdig. {link}"
email:
  subject: "Meldingen i sak {number} er tatt til etterretning"
  body: |
    Hei!

    {utility} har tatt meldingen til etterretning: sak {number} ({type}, {place}).

    Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig, så kan vi avslutte saken.

    {reason}
  action: Åpne saken

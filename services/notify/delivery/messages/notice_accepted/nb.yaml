sms: "Meldingen i sak {number} er i orden. Se på saken hva dere bestiller av oss før dere starter. {link}"
email:
  subject: 'Meldingen i sak {number} er i orden'
  body: |
    Hei!

    {utility} har tatt meldingen til etterretning: sak {number} ({type}, {place}).

    Trenger dere oss på det offentlige nettet, bestiller dere det på saken før dere starter. Meld fra der når dere er ferdige.

    {reason}
  action: Åpne saken

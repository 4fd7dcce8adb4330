sms: "Meldingen i sak {number} er tatt til etterretning. Les saken før dere starter. {link}"
email:
  subject: 'Meldingen i sak {number} er tatt til etterretning'
  body: |
    Hei!

    {utility} har tatt meldingen til etterretning: sak {number} ({type}, {place}).

    Trenger dere oss på det offentlige nettet, må det være avtalt før dere starter. Meld fra på saken når dere er ferdige.

    {reason}
  action: Åpne saken

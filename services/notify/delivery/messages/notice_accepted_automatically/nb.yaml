sms: "Meldingen i sak {number} er tatt til etterretning automatisk. Se saken før dere starter. {link}"
email:
  subject: "Meldingen i sak {number} er tatt til etterretning automatisk"
  body: |
    Hei!

    {utility} har tatt meldingen til etterretning: sak {number} ({type}, {place}).

    Det skjedde automatisk, fordi svarene oppfyller regelen «{rule}», utgave {version}. Er noe feil, eller vil dere at en saksbehandler skal se på meldingen, skriver dere til oss på saken.

    Trenger dere oss på det offentlige nettet, må det være avtalt før dere starter. Meld fra på saken når dere er ferdige.
  action: Åpne saken

email:
  subject: "Førebels svar i sak {number}"
  body: |
    Hei!

    Sak {number} ({type}, {place}) er ikkje ferdig handsama innan ein månad.

    {expected}

    Brevet ligg i saka. De treng ikkje gjere noko no.
  action: Opne saka

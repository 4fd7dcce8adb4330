email:
  subject: Svaret dykkar i sak {number} er godteke
  body: |
    Hei!

    {utility} har det som trengst, og går vidare med sak {number} ({type}, {place}). De treng ikkje gjere noko no.
  action: Opne saka

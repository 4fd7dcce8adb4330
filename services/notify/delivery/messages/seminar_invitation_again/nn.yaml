email:
  subject: "Hugs å melde på: {title}"
  stop: Ikkje inviter oss til fleire fagdagar
  body: |
    Hei!

    Det er framleis ledige plassar på {title}. Siste dag for påmelding er {day}.

    {items}
    {place}

    Kjem de ikkje, treng de ikkje gjere noko.
  action: Sjå programmet og meld på

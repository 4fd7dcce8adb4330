sms: "Hugs {title} {when}, {place}. Meld avbod her om de ikkje kan kome: {link}"
email:
  subject: "Snart: {title}"
  body: |
    Hei!

    Vi gler oss til å sjå dykk på {title}.

    {when}
    {place}

    Kan de ikkje kome likevel, meld avbod i portalen. Då får andre plassen.
  action: Sjå programmet og påmeldinga

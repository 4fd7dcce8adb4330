sms: "De har fått plass på {title} {when}, {place}. Tal på personar: {count}. {link}"
email:
  subject: "De har fått plass: {title}"
  body: |
    Hei!

    No er det plass til dykk på {title}. Tal på personar: {count}.

    {when}
    {place}

    Kan de ikkje kome likevel, meld avbod så fort de kan. Då får andre plassen.
  action: Sjå programmet og påmeldinga

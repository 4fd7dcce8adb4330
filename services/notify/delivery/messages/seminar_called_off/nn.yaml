sms: "Avlyst: {title} {when}, {place}. {reason} {link}"
email:
  subject: "Avlyst: {title}"
  body: |
    Hei!

    {title} er avlyst. De treng ikkje melde avbod.

    {when}
    {place}

    {reason}
  action: Sjå fagdagen

sms: "Avlyst: {title} {when}, {place}. {reason} {link}"
email:
  subject: "Avlyst: {title}"
  body: |
    Hei!

    {title} er avlyst. Dere trenger ikke melde avbud.

    {when}
    {place}

    {reason}
  action: Se fagdagen

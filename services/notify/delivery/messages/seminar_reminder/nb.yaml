sms: "Husk {title} {when}, {place}. Meld avbud her hvis dere ikke kan komme: {link}"
email:
  subject: "Snart: {title}"
  body: |
    Hei!

    Vi gleder oss til å se dere på {title}.

    {when}
    {place}

    Kan dere ikke komme likevel, meld avbud i portalen. Da får andre plassen.
  action: Se programmet og påmeldingen

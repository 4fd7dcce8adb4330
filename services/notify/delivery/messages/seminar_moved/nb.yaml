sms: "{title} har fått ny tid eller nytt sted: {when}, {place}. {link}"
email:
  subject: "Ny tid eller nytt sted: {title}"
  body: |
    Hei!

    {title} har fått ny tid eller nytt sted. Påmeldingen deres gjelder fortsatt.

    {when}
    {place}

    Passer det ikke, melder dere avbud i portalen.
  action: Se programmet og påmeldingen

sms: "{name} spør om du kan ta vakten fra {starts} til {ends}.{in_return} {link}"
email:
  subject: Kan du ta en vakt?
  body: |
    Hei!

    {name} spør om du kan ta vakten fra {starts} til {ends}.{in_return}
  action: Svar i vaktplanen

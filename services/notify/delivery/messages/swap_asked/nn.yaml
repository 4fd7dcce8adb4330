sms: "{name} spør om du kan ta vakta frå {starts} til {ends}.{in_return} {link}"
email:
  subject: Kan du ta ei vakt?
  body: |
    Hei!

    {name} spør om du kan ta vakta frå {starts} til {ends}.{in_return}
  action: Svar i vaktplanen

sms: "{name} kan ikke ta vakten din fra {starts} til {ends}. Den er fortsatt din. {link}"
email:
  subject: Vakten er fortsatt din
  body: |
    Hei!

    {name} kan ikke ta vakten din fra {starts} til {ends}. Den er fortsatt din.
  action: Spør en annen

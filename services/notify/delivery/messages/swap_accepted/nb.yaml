sms: "{name} tar vakten din fra {starts} til {ends}.{in_return} {link}"
email:
  subject: Vaktbyttet er i orden
  body: |
    Hei!

    {name} tar vakten din fra {starts} til {ends}.{in_return}
  action: Se vaktplanen

sms: "{name} tek vakta di frå {starts} til {ends}.{in_return} {link}"
email:
  subject: Vaktbytet er i orden
  body: |
    Hei!

    {name} tek vakta di frå {starts} til {ends}.{in_return}
  action: Sjå vaktplanen

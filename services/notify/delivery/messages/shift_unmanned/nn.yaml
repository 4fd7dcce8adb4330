sms: "{name} kan ikkje ringjast lenger. Finn ein annan til {line} frå {starts} til {ends}. {link}"
email:
  subject: "Ei vakt må få ein annan"
  body: |
    Hei!

    {name} står på vaktplanen, men har ikkje lenger rolla vakt eller manglar mobilnummer. Finn ein annan til {line} frå {starts} til {ends}.
  action: Sjå vaktplanen

sms: "Du har ikkje lenger {line} frå {starts} til {ends}. {name} har ho. {link}"
email:
  subject: "Vakta er ikkje di lenger"
  body: |
    Hei!

    Du har ikkje lenger {line} frå {starts} til {ends}. {name} har ho.
  action: Sjå vaktplanen

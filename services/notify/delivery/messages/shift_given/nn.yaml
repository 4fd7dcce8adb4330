sms: "Du har {line} frå {starts} til {ends}. {by} har endra vaktplanen. {link}"
email:
  subject: "Du har fått ei vakt"
  body: |
    Hei!

    Du har {line} frå {starts} til {ends}. {by} har endra vaktplanen.
  action: Sjå vaktplanen

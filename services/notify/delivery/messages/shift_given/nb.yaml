sms: "Du har {line} fra {starts} til {ends}. {by} har endret vaktplanen. {link}"
email:
  subject: "Du har fått en vakt"
  body: |
    Hei!

    Du har {line} fra {starts} til {ends}. {by} har endret vaktplanen.
  action: Se vaktplanen

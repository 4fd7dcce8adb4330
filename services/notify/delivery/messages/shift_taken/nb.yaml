sms: "Du har ikke lenger {line} fra {starts} til {ends}. {name} har den. {link}"
email:
  subject: "Vakten er ikke din lenger"
  body: |
    Hei!

    Du har ikke lenger {line} fra {starts} til {ends}. {name} har den.
  action: Se vaktplanen

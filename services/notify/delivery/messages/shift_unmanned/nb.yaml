sms: "{name} kan ikke ringes lenger. Finn en annen til {line} fra {starts} til {ends}. {link}"
email:
  subject: "En vakt må få en annen"
  body: |
    Hei!

    {name} står på vaktplanen, men har ikke lenger rollen vakt eller mangler mobilnummer. Finn en annen til {line} fra {starts} til {ends}.
  action: Se vaktplanen

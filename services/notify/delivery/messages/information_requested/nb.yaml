sms: "{utility} trenger flere opplysninger i sak {number}. Svar {due}: {link}"
email:
  subject: Sak {number} mangler opplysninger
  body: |
    Hei!

    {utility} kan ikke behandle sak {number} ({type}, {place}) ferdig før vi har fått dette:

    {items}

    Svar i portalen {due}. Saken venter på dere til da.
  action: Svar på mangelbrevet

sms: "{utility} treng fleire opplysningar i sak {number}. Svar {due}: {link}"
email:
  subject: Sak {number} manglar opplysningar
  body: |
    Hei!

    {utility} kan ikkje behandle sak {number} ({type}, {place}) ferdig før vi har fått dette:

    {items}

    Svar i portalen {due}. Saka ventar på dykk til då.
  action: Svar på mangelbrevet

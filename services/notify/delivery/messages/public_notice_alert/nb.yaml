sms: "{utility}: {title}. {lead} {link} Meld av: {stop_link}"
email:
  subject: "{title}"
  stop: Meld deg av varslene
  body: |
    Hei!

    {lead}

    {advice}

    {note}
  action: Se meldingen

sms: "{utility}: {title}. {lead} {link} Meld av: {stop_link}"
email:
  subject: "{title}"
  stop: Meld deg av varsla
  body: |
    Hei!

    {lead}

    {advice}

    {note}
  action: Sjå meldinga

sms: "{by} har endra turnusen. {effects} Sjekk også seinare vakter: {link}"
email:
  subject: Turnusen er endra
  body: |
    Hei!

    {by} har endra turnusen. {effects} Sjekk også seinare vakter.
  action: Sjå vaktplanen

sms: "{by} har endret turnusen. {effects} Sjekk også senere vakter: {link}"
email:
  subject: Turnusen er endret
  body: |
    Hei!

    {by} har endret turnusen. {effects} Sjekk også senere vakter.
  action: Se vaktplanen

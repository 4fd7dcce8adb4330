sms: "{utility}: Viktig melding om eiendommen din. Les den: {link}"
email:
  subject: "Viktig melding i sak {number}"
  body: |
    Hei!

    {utility} har en melding til deg som eier. Den kan ha en frist, for eksempel for å klage. Lenken virker til {day}. Ikke send den videre.
  action: Les meldingen

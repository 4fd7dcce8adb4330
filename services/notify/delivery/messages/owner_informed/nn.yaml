sms: "{utility}: Viktig melding om eigedomen din. Les ho: {link}"
email:
  subject: "Viktig melding i sak {number}"
  body: |
    Hei!

    {utility} har ei melding til deg som eigar. Ho kan ha ein frist, til dømes for å klage. Lenkja verkar til {day}. Ikkje send ho vidare.
  action: Les meldinga

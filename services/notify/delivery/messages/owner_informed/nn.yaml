sms: "{utility}, {number}: {outcome}. {next_step} {link}"
email:
  subject: "{outcome} (sak {number})"
  body: |
    Hei!

    {outcome}. {next_step}

    Du får denne meldinga frå {utility} fordi du er ført opp som eigar i sak {number}. Lenkja verkar til {day}. Ikkje send ho vidare.
  action: Les meir

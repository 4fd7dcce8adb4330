sms: "{utility}, {number}: {outcome}. {next_step} {link}"
email:
  subject: "{outcome} (sak {number})"
  body: |
    Hei!

    {outcome}. {next_step}

    Du får denne meldingen fra {utility} fordi du er oppgitt som eier i sak {number}. Lenken virker til {day}. Ikke send den videre.
  action: Les mer

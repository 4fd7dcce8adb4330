email:
  subject: Fagområdene er ikke godkjent
  body: |
    Hei!

    Dere ba om å bli registrert med: {professions}. {utility} har ikke godkjent det. Dere beholder fagområdene dere hadde.

    Begrunnelse: {reason}

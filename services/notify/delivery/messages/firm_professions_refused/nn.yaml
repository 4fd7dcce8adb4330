email:
  subject: Fagområda er ikkje godkjende
  body: |
    Hei!

    De bad om å bli registrerte med: {professions}. {utility} har ikkje godkjent det. De held på fagområda de hadde.

    Grunngiving: {reason}

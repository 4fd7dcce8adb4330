email:
  subject: Noen har meldt en feil i portalen
  body: |
    Hei!

    Det er kommet en ny feilmelding om portalen. Det kan komme flere i dag; du får bare én slik e-post om dagen.
  action: Se feilmeldingene

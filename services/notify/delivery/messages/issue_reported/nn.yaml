email:
  subject: Nokon har meldt ein feil i portalen
  body: |
    Hei!

    Det er komen ei ny feilmelding om portalen. Det kan kome fleire i dag; du får berre éin slik e-post om dagen.
  action: Sjå feilmeldingane

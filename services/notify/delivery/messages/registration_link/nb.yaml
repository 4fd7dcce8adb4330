email:
  subject: Bekreft e-postadressen din
  body: |
    Hei!

    Noen, trolig du, har registrert et foretak i Entreprenørportalen med denne e-postadressen. Bekreft adressen med lenken under.

    Lenken kan brukes én gang og gjelder til {until}. Har du ikke bedt om dette, kan du se bort fra e-posten.
  action: Bekreft e-postadressen

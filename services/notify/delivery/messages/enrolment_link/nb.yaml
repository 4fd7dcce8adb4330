email:
  subject: Registrer telefonen din
  body: |
    Hei!

    Du logget nettopp inn i Entreprenørportalen med passordet ditt. Før du slipper inn, må du registrere telefonen som skal gi deg innloggingskodene. Det gjør du med lenken under.

    Lenken kan brukes én gang og gjelder til {until}. Var det ikke du som logget inn, kjenner andre passordet ditt: Ikke bruk lenken, og bytt passord med en gang.
  action: Registrer telefonen

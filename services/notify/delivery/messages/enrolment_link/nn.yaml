email:
  subject: Registrer telefonen din
  body: |
    Hei!

    Du logga nettopp inn i Entreprenørportalen med passordet ditt. Før du slepp inn, må du registrere telefonen som skal gi deg innloggingskodane. Det gjer du med lenkja under.

    Lenkja kan brukast éin gong og gjeld til {until}. Var det ikkje du som logga inn, kjenner andre passordet ditt: Ikkje bruk lenkja, og byt passord med ein gong.
  action: Registrer telefonen

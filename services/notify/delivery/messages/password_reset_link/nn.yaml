email:
  subject: Nytt passord
  body: |
    Hei!

    Nokon, venteleg du, har bede om nytt passord til Entreprenørportalen. Lag det med lenkja under.

    Lenkja kan brukast éin gong og gjeld til {until}. Du må framleis stadfeste innlogginga med kode eller passnøkkel. Var det ikkje du som bad om henne, kan du sjå bort frå denne e-posten.
  action: Lag nytt passord

email:
  subject: Nytt passord
  body: |
    Hei!

    Noen, forhåpentligvis du, har bedt om nytt passord til Entreprenørportalen. Lag det med lenken under.

    Lenken kan brukes én gang og gjelder til {until}. Du må fortsatt bekrefte innloggingen med kode eller passnøkkel. Var det ikke du som ba om den, kan du se bort fra denne e-posten.
  action: Lag nytt passord

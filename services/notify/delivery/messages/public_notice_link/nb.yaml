email:
  subject: Vil du ha varsel om vannet?
  body: |
    Hei!

    Noen har bedt om at {utility} sender varsel om vannet til denne e-postadressen. Var det deg, bekrefter du innen {until}. Var det ikke deg, trenger du ikke gjøre noe.
  action: Bekreft

email:
  subject: Vil du ha nyheter på e-post?
  body: |
    Hei!

    Noen har bedt om å få nyheter fra {utility} til denne adressen. Var det deg, bekrefter du med knappen. Var det ikke deg, trenger du ikke gjøre noe.
  action: Bekreft

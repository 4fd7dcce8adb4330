email:
  subject: Vil du ha nyhende på e-post?
  body: |
    Hei!

    Nokon har bede om å få nyhende frå {utility} til denne adressa. Var det deg, stadfestar du med knappen. Var det ikkje deg, treng du ikkje gjere noko.
  action: Stadfest

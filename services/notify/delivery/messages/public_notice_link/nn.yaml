email:
  subject: Vil du ha varsel om vatnet?
  body: |
    Hei!

    Nokon har bede om at {utility} sender varsel om vatnet til denne e-postadressa. Var det deg, stadfestar du innan {until}. Var det ikkje deg, treng du ikkje gjere noko.
  action: Stadfest

email:
  subject: Stadfest e-postadressa di
  body: |
    Hei!

    Nokon, truleg du, har registrert eit føretak i Entreprenørportalen med denne e-postadressa. Stadfest adressa med lenkja under.

    Lenkja kan brukast éin gong og gjeld til {until}. Har du ikkje bede om dette, kan du sjå bort frå e-posten.
  action: Stadfest e-postadressa

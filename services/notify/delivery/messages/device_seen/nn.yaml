email:
  subject: Ny innlogging i Entreprenørportalen
  body: |
    Hei!

    {at} vart det logga inn på brukaren din frå ei eining vi ikkje har sett før: {device}.

    Var det deg, treng du ikkje gjere noko. Var det ikkje deg? Byt passord med ein gong, og logg ut overalt under Sikkerheit på Mi side.

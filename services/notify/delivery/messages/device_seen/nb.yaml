email:
  subject: Ny innlogging i Entreprenørportalen
  body: |
    Hei!

    {at} ble det logget inn på brukeren din fra en enhet vi ikke har sett før: {device}.

    Var det deg, trenger du ikke gjøre noe. Var det ikke deg? Bytt passord med en gang, og logg ut overalt under Sikkerhet på Min side.

email:
  subject: Innloggingen din er endret
  body: |
    Hei!

    {at}: {what} Andre steder du var logget inn, er logget ut.

    Var det ikke deg? Bytt passord med en gang, og kontakt {utility}.

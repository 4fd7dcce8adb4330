email:
  subject: Innlogginga di er endra
  body: |
    Hei!

    {at}: {what} Andre stader du var logga inn, er logga ut.

    Var det ikkje deg? Byt passord med ein gong, og kontakt {utility}.

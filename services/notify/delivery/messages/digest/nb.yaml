email:
  subject: Nytt i sakene dine
  body: |
    Hei!

    Dette har skjedd siden sist:

    {items}

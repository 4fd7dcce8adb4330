email:
  subject: Nytt i sakene dine
  body: |
    Hei!

    Dette har hendt sidan sist:

    {items}

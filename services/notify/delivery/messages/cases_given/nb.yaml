email:
  subject: "Du har fått flere saker"
  body: |
    Hei!

    {by} har gitt deg saker å behandle.

    Antall: {count}
  action: Se sakene dine

email:
  subject: "Du har fått fleire saker"
  body: |
    Hei!

    {by} har gitt deg saker å handsame.

    Tal på saker: {count}
  action: Sjå sakene dine

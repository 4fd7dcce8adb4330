email:
  subject: "Saker du hadde, er flyttet"
  body: |
    Hei!

    {by} har gitt saker du hadde, til en kollega eller tilbake til køen.

    Antall: {count}
  action: Se sakene

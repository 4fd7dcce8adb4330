email:
  subject: "Saker du hadde, er flytta"
  body: |
    Hei!

    {by} har gitt saker du hadde, til ein kollega eller tilbake til køen.

    Tal på saker: {count}
  action: Sjå sakene

email:
  subject: "Eit føretak ventar på godkjenning"
  body: |
    Hei!

    {firm} har registrert seg, og kan ikkje sende inn saker før de har godkjent føretaket.
  action: Sjå føretaka som ventar

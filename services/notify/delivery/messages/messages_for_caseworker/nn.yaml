email:
  subject: Føretaket har skrive i sak {number}
  body: |
    Hei!

    {firm} har skrive til deg i sak {number} ({type}, {place}).
  action: Les beskjeden

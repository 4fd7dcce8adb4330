email:
  subject: Foretaket har skrevet i sak {number}
  body: |
    Hei!

    {firm} har skrevet til deg i sak {number} ({type}, {place}).
  action: Les beskjeden

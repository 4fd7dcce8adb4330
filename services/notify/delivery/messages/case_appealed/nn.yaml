email:
  subject: "Klage i sak {number}"
  body: |
    Hei!

    {firm} har klaga på vedtaket i sak {number} ({type}, {place}). {late}
  action: Opne saka

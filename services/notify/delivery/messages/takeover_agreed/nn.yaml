email:
  subject: "Eit anna føretak tek over arbeidet i sak {number}"
  body: |
    Hei!

    {firm} har samtykt i at {name} tek over arbeidet i sak {number} ({type}, {place}). Saksgangen viser om saka er flytta, eller om det nye føretaket skal søkje på nytt.
  action: Opne saka

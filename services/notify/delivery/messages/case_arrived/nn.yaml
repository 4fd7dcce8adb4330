email:
  subject: "Ny sak {number}: {type}"
  body: |
    Hei!

    Sak {number} ({type}, {place}) har kome inn frå {firm}.
  action: Opne saka

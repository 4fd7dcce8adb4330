email:
  subject: "Utkastet deres slettes {day}"
  body: |
    Hei!

    Ingen har skrevet i utkastet ({type}, {place}) på over to måneder. Det slettes {day}.

    Vil dere beholde det, åpner dere det og lagrer noe. Da står det i nye 90 dager.
  action: Åpne utkastet

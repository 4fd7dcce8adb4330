email:
  subject: "Innsynskrav {number} er ikke besvart"
  body: |
    Hei!

    Innsynskrav {number} venter på svar. Frist: {day}.

    Et krav etter offentleglova som ikke er besvart etter fem arbeidsdager, regnes som avslått, og kan påklages.
  action: Åpne kravet

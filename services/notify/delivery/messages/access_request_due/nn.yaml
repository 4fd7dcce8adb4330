email:
  subject: "Innsynskrav {number} er ikkje svara på"
  body: |
    Hei!

    Innsynskrav {number} ventar på svar. Frist: {day}.

    Eit krav etter offentleglova som ikkje er svara på etter fem arbeidsdagar, blir rekna som avslått, og kan klagast på.
  action: Opne kravet

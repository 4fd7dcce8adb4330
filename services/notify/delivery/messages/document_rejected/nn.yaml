email:
  subject: Ei fil kunne ikkje takast imot
  body: |
    Hei!

    Fila {filename} i {case} vart ikkje godteken i kontrollen.

    Årsak: {reason}

    Last opp ei ny fil i saka.
  action: Opne saka

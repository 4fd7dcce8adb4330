email:
  subject: En fil kunne ikke tas imot
  body: |
    Hei!

    Filen {filename} i {case} ble ikke godtatt i kontrollen.

    Årsak: {reason}

    Last opp en ny fil i saken.
  action: Åpne saken

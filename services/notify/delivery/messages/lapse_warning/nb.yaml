sms: "Godkjenningen i sak {number} faller bort hvis arbeidet ikke er startet {day}. Meld oppstart: {link} Hilsen {utility}"
email:
  subject: "Godkjenningen i sak {number} er i ferd med å falle bort"
  body: |
    Hei!

    Godkjenningen i sak {number} ({type}, {place}) faller bort hvis arbeidet ikke er satt i gang {day}.

    Er arbeidet i gang? Meld oppstart på sakens side. Skal det ikke utføres, trenger dere ikke gjøre noe.
  action: Meld oppstart

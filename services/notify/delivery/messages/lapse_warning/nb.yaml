sms: "Sak {number} faller bort hvis arbeidet ikke er startet {day}. Meld oppstart: {link} Hilsen {utility}"
email:
  subject: "Sak {number} er i ferd med å falle bort"
  body: |
    Hei!

    Sak {number} ({type}, {place}) faller bort hvis arbeidet ikke er satt i gang {day}.

    Er arbeidet i gang? Meld oppstart på sakens side. Skal det ikke utføres, trenger dere ikke gjøre noe.
  action: Meld oppstart

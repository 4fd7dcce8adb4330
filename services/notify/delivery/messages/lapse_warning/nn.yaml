sms: "Sak {number} fell bort om arbeidet ikkje er starta {day}. Meld oppstart: {link} Helsing {utility}"
email:
  subject: "Sak {number} er i ferd med å falle bort"
  body: |
    Hei!

    Sak {number} ({type}, {place}) fell bort om arbeidet ikkje er sett i gang {day}.

    Er arbeidet i gang? Meld oppstart på sida til saka. Skal det ikkje utførast, treng de ikkje gjere noko.
  action: Meld oppstart

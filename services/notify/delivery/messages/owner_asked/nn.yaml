sms: "{utility}: Eit føretak søkjer på dine vegner. Sjå og svar: {link}"
email:
  subject: "Stadfest søknad {number}"
  body: |
    Hei!

    Eit føretak har søkt {utility} om arbeid på ein eigedom, og ført deg opp som eigar. Sjå søknaden, og stadfest eller sei nei. Lenkja verkar til {day}. Ikkje send ho vidare.
  action: Sjå søknaden

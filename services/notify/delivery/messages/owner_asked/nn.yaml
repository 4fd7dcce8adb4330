sms: "{utility}: {firm} har meldt arbeid på eigedomen din. Stadfest eller sei nei innan {answer_by}: {link}"
email:
  subject: "Stadfest arbeid på eigedomen din, sak {number}"
  body: |
    Hei!

    {firm} har sendt {utility} ei sak om arbeid på ein eigedom, og ført deg opp som eigar. Sjå kva ho gjeld, og stadfest eller sei nei innan {answer_by}. Lenkja verkar til {day}. Ikkje send ho vidare.
  action: Sjå saka

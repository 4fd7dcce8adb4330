sms: "{utility}: {firm} har meldt arbeid på eiendommen din. Bekreft eller si nei innen {answer_by}: {link}"
email:
  subject: "Bekreft arbeid på eiendommen din, sak {number}"
  body: |
    Hei!

    {firm} har sendt {utility} en sak om arbeid på en eiendom, og oppgitt deg som eier. Se hva den gjelder, og bekreft eller si nei innen {answer_by}. Lenken virker til {day}. Ikke send den videre.
  action: Se saken

email:
  subject: "Sak {number} er avsluttet"
  body: |
    Hei!

    {utility} har avsluttet sak {number} ({type}, {place}). {reason}

    Saken kan fortsatt leses i portalen.

    {completion_letter}
  action: Åpne saken

email:
  subject: "Invitasjon: {title}"
  stop: Ikkje inviter oss til fleire fagdagar
  body: |
    Hei!

    Vi inviterer dykk til {title}.

    {note}

    {items}
    {place}

    Meld dykk på i portalen. Siste dag for påmelding er {day}.
  action: Sjå programmet og meld på

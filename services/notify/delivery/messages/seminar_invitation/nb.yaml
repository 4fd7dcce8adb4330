email:
  subject: "Invitasjon: {title}"
  stop: Ikke inviter oss til flere fagdager
  body: |
    Hei!

    Vi inviterer dere til {title}.

    {note}

    {items}
    {place}

    Meld dere på i portalen. Siste dag for påmelding er {day}.
  action: Se programmet og meld på

sms: "{kind}: IKKE i orden. Ikke fyll igjen. Les hva som må rettes: {link}"
email:
  subject: '{kind}: ikke i orden'
  body: |
    Hei!

    {utility} har sett på arbeidet. Det er ikke i orden. Ikke fyll igjen før det er rettet, og bestill en ny befaring.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Se hva som må rettes

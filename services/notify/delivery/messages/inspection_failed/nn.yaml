sms: "{kind}: IKKJE i orden. Ikkje fyll att. Les kva som må rettast: {link}"
email:
  subject: '{kind}: ikkje i orden'
  body: |
    Hei!

    {utility} har sett på arbeidet. Det er ikkje i orden. Ikkje fyll att før det er retta, og bestill ei ny synfaring.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå kva som må rettast

sms: "Vatnet er framleis stengt. {kind}, {window}: vi kan ikkje kome. Bestill ei ny tid: {link}"
email:
  subject: 'Vatnet er framleis stengt, sak {number}'
  body: |
    Hei!

    {utility} kan ikkje utføre bestilling {order} i sak {number}. Vatnet er framleis stengt, og det blir ikkje sett på av seg sjølv. Bestill ei ny tid, eller ring oss.

    {kind}
    {place}
    {window}

    {reason}
  action: Sjå bestillinga

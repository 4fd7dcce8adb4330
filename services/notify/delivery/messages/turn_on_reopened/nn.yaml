sms: "Vatnet er stengt, sjølv om vi har meldt at det var på. Sjå når vi kjem: {link}"
email:
  subject: Vatnet er stengt
  body: |
    Hei!

    Vatnet er stengt, sjølv om {utility} har meldt at det var på. Bestilling {order} i sak {number} er opna att.

    {kind}
    {place}
    {window}

    {reason}
  action: Sjå når vi kjem

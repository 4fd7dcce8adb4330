sms: "Vannet er stengt, selv om vi har meldt at det var på. Se når vi kommer: {link}"
email:
  subject: Vannet er stengt
  body: |
    Hei!

    Vannet er stengt, selv om {utility} har meldt at det var på. Bestilling {order} i sak {number} er åpnet igjen.

    {kind}
    {place}
    {window}

    {reason}
  action: Se når vi kommer

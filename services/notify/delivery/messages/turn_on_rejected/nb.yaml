sms: "Vannet er fortsatt stengt. {kind}, {window}: vi kan ikke komme. Bestill en ny tid: {link}"
email:
  subject: 'Vannet er fortsatt stengt, sak {number}'
  body: |
    Hei!

    {utility} kan ikke utføre bestilling {order} i sak {number}. Vannet er fortsatt stengt, og det settes ikke på av seg selv. Bestill en ny tid, eller ring oss.

    {kind}
    {place}
    {window}

    {reason}
  action: Se bestillingen

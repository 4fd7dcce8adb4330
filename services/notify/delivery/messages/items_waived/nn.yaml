email:
  subject: "Mangelbrevet i sak {number} er endra"
  body: |
    Hei!

    {utility} treng ikkje lenger dette i sak {number} ({type}, {place}):

    {items}

    Grunngiving: {reason}

    {left}
  action: Opne saka

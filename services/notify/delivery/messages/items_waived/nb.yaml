email:
  subject: "Mangelbrevet i sak {number} er endret"
  body: |
    Hei!

    {utility} trenger ikke lenger dette i sak {number} ({type}, {place}):

    {items}

    Begrunnelse: {reason}

    {left}
  action: Åpne saken

email:
  subject: "Klagen i sak {number}"
  body: |
    Hei!

    Klagen i sak {number} ({type}, {place}): {step}

    {reason}
  action: Åpne saken

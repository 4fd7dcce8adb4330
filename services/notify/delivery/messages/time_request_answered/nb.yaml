sms: "Forespørselen om mer tid i sak {number} {settled}. {deadline} {link}"
email:
  subject: "Forespørselen om mer tid i sak {number}"
  body: |
    Hei!

    Forespørselen om mer tid i sak {number} ({type}, {place}) {settled}. {deadline}

    {reason}
  action: Åpne saken

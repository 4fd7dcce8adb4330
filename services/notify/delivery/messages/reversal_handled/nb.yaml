sms: "Sak {number}: {title}. Les mer: {link} Hilsen {utility}"
email:
  subject: "Sak {number}: {title}"
  body: |
    Hei!

    Dette gjelder sak {number} ({type}, {place}).

    {details}

    {reason}
  action: Åpne saken

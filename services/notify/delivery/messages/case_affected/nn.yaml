sms: "Sak {number}: {title}. Les meir: {link} Helsing {utility}"
email:
  subject: "Sak {number}: {title}"
  body: |
    Hei!

    Dette gjeld sak {number} ({type}, {place}).

    {details}
  action: Opne saka

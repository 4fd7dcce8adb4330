sms: "Påminning: {utility} venter på svar i sak {number}. Svar {due}: {link}"
email:
  subject: "Påminning: svar i sak {number}"
  body: |
    Hei!

    {utility} venter på svar på mangelbrevet i sak {number} ({type}, {place}).

    Svar i portalen {due}.
  action: Svar på mangelbrevet

sms: "Påminning: {utility} ventar på svar i sak {number}. Svar {due}: {link}"
email:
  subject: "Påminning: svar i sak {number}"
  body: |
    Hei!

    {utility} ventar på svar på mangelbrevet i sak {number} ({type}, {place}).

    Svar i portalen {due}.
  action: Svar på mangelbrevet

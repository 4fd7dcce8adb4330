sms: "{utility} har utvida mangelbrevet i sak {number}. Svar {due}: {link}"
email:
  subject: Mangelbrevet i sak {number} er utvida
  body: |
    Hei!

    {utility} har lagt dette til mangelbrevet i sak {number} ({type}, {place}):

    {items}

    Det oppdaterte brevet og vedlegga finn de i portalen. Svar {due}.
  action: Svar på mangelbrevet

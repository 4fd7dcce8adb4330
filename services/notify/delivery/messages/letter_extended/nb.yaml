sms: "{utility} har utvidet mangelbrevet i sak {number}. Svar {due}: {link}"
email:
  subject: Mangelbrevet i sak {number} er utvidet
  body: |
    Hei!

    {utility} har lagt dette til mangelbrevet i sak {number} ({type}, {place}):

    {items}

    Det oppdaterte brevet og vedleggene finner dere i portalen. Svar {due}.
  action: Svar på mangelbrevet

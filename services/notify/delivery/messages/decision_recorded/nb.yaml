sms: "Sak {number} er avgjort: {outcome}. Les vedtaket: {link} Hilsen {utility}"
email:
  subject: 'Vedtak i sak {number}: {outcome}'
  body: |
    Hei!

    {utility} har avgjort sak {number} ({type}, {place}).

    Resultat: {outcome}

    Vedtaksbrevet ligger blant dokumentene i saken. {appeal}
  action: Les vedtaket

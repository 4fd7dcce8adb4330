sms: "Sak {number} er avgjord: {outcome}. Les vedtaket: {link} Helsing {utility}"
email:
  subject: 'Vedtak i sak {number}: {outcome}'
  body: |
    Hei!

    {utility} har avgjort sak {number} ({type}, {place}).

    Resultat: {outcome}

    Vedtaksbrevet ligg mellom dokumenta i saka. {appeal}
  action: Les vedtaket

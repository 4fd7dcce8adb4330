sms: "Vedtaket i sak {number} er ikke åpnet. Les det: {link} Hilsen {utility}"
email:
  subject: "Vedtaket i sak {number} er ikke åpnet"
  body: |
    Hei!

    {utility} sendte et vedtak i sak {number} ({type}, {place}) {day}. Ingen i foretaket har åpnet vedtaksbrevet.

    Brevet ligger blant dokumentene i saken. Der står vilkår, begrunnelse og klagefrist.
  action: Les vedtaket

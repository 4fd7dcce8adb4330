sms: "Vedtaket i sak {number} er ikkje opna. Les det: {link} Helsing {utility}"
email:
  subject: "Vedtaket i sak {number} er ikkje opna"
  body: |
    Hei!

    {utility} sende eit vedtak i sak {number} ({type}, {place}) {day}. Ingen i føretaket har opna vedtaksbrevet.

    Brevet ligg mellom dokumenta i saka. Der står vilkår, grunngiving og klagefrist.
  action: Les vedtaket

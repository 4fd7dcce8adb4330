sms: "{kind}: ny tid {window}. Dei det gjeld har fått feil tid. Varsle dei på nytt. {link}"
email:
  subject: 'Varsle dei det gjeld på nytt: {kind}, {window}'
  body: |
    Hei!

    {utility} kjem {window}. Dei det gjeld har fått feil tid. Varsle dei på nytt, og sei frå i portalen når det er gjort.

    {kind}
    {place}
    Bestilling {order} i sak {number}

    {reason}
  action: Sjå bestillinga

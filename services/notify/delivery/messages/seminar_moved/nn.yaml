sms: "{title} har fått ny tid eller ny stad: {when}, {place}. {link}"
email:
  subject: "Ny tid eller ny stad: {title}"
  body: |
    Hei!

    {title} har fått ny tid eller ny stad. Påmeldinga dykkar gjeld framleis.

    {when}
    {place}

    Passar det ikkje, melder de avbod i portalen.
  action: Sjå programmet og påmeldinga
